// Netem also delays handshakes and datagrams. The relay and the probes must wait for them.

import { describe, expect, it, vi } from 'vitest';
import { kernelDelay } from '../../../../src/runtime/sandbox/kernel-delay.ts';
import { NodeLinks } from '../../../../src/runtime/sandbox/node-links.ts';
import { Relay } from '../../../../src/runtime/sandbox/relay.ts';
import { relayStates } from '../../../../src/runtime/sandbox/relay-routes.ts';
import { createVirtualClock } from '../../../support/virtual-clock.ts';

const kernel = (hasNetem: boolean) => ({
  firewall: 'nft',
  found: {
    netem: { works: hasNetem },
    netemDuplicate: { works: false },
    duplicate: { works: true },
    redirect: { works: true },
    shape: { works: true },
  },
});
const servers = ['n1', 'n2'].map((id, index) => ({
  id,
  address: `127.0.0.${index + 1}`,
  port: null,
}));
const link = { from: 'n1', to: 'n2' };
const delays = [
  { ...link, cut: false, lossPercent: 0, delayMs: 610, jitterMs: 465 },
  { from: 'n2', to: 'n1', cut: false, lossPercent: 0, delayMs: 100 },
];

it('counts the reverse link only if replies are shaped', () => {
  const programs = servers.map((peer) => ({ ...peer, port: 7000 }));
  expect(kernelDelay(...servers, delays, kernel(true)).roundTripMs).toBe(1_175);
  expect(kernelDelay(...programs, delays, kernel(true)).roundTripMs).toBe(1_075);
});

describe('the relay', () => {
  it.each([
    ['netem delays both directions', delays, true, 1_775],
    ['netem delays only the replies', delays.slice(1), true, 700],
    ['it applies the delay itself', delays, false, 600],
  ])('waits long enough for a handshake if %s', (_, links, hasNetem, timeoutMs) => {
    const relay = new Relay();
    relay.set(relayStates(servers[0], servers, links, kernel(hasNetem)));
    expect(relay.connectTimeoutMs(servers[1].address)).toBe(timeoutMs);
  });
});

describe('probes', () => {
  /** Datagrams reach the receiver's counters after the longest delay. */
  async function delayedNetwork(hasNetem = true) {
    const clock = createVirtualClock();
    let arrived = 0;
    const send = async () => clock.setTimer(1_075, () => arrived++);
    const agent = {
      probe: vi.fn(),
      sendDatagrams: send,
      sendNumbered: send,
      countNumbered: async () => ({ duplicated: arrived, reordered: 0 }),
    };
    const end = {
      agent,
      facilities: kernel(hasNetem),
      setLinks: vi.fn(),
      dropped: async () => new Map([[0, arrived]]),
    };
    const links = new NodeLinks({ clock, peers: servers, endOf: () => end, clients: null });
    await links.set(delays);
    return { clock, agent, links };
  }

  it.each([
    [true, { timeoutMs: 300 }, { timeoutMs: 2_650, holdMs: 0 }],
    [true, { timeoutMs: 2_000, holdMs: 400 }, { timeoutMs: 4_350, holdMs: 1_575 }],
    [true, { timeoutMs: 24_000 }, { timeoutMs: 26_350 }],
    [false, { timeoutMs: 2_000, holdMs: 400 }, { timeoutMs: 2_000, holdMs: 400 }],
  ])('allow for round trips (netem: %s, %j)', async (hasNetem, options, expected) => {
    const { agent, links } = await delayedNetwork(hasNetem);
    await links.transit(link, { bytes: 1, ...options });
    expect(agent.probe).toHaveBeenCalledWith(expect.objectContaining(expected));
  });

  it('are counted as dropped after the delay', async () => {
    const { clock, links } = await delayedNetwork();
    expect(await clock.runUntilSettled(links.dropped(link, true))).toBe(1);
  });

  it('are counted as duplicated after the delay', async () => {
    const { clock, links } = await delayedNetwork();
    expect(await clock.runUntilSettled(links.effects(link, true))).toMatchObject({ duplicated: 1 });
  });
});

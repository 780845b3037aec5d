import { describe, expect, it } from 'vitest';
import { createRandom, type Random } from '../../../src/base/random.ts';
import type { LinkState } from '../../../src/runtime/abilities/links.ts';
import { DEFAULT_SIM_PROFILE, type SimProfile } from '../../../src/runtime/sim/profile.ts';
import { type Peer, simulatedTcp } from '../../support/simulated-tcp.ts';
import { scaled } from '../../support/tiers.ts';

const SURVIVABLE: readonly Partial<LinkState>[] = [
  {},
  { cut: true },
  { lossPercent: 40 },
  { delayMs: 100, jitterMs: 300 },
  { duplicatePercent: 50, reorderPercent: 50 },
  { bytesPerSecond: 20_000 },
  { clogged: true },
  { exchanges: [{ percent: 50, effect: { type: 'late-reply', delayMs: 400 } }] },
];
const FATAL: readonly Partial<LinkState>[] = [
  { resetEveryMs: 500 },
  { exchanges: [{ percent: 50, effect: { type: 'lost-reply' } }] },
  { exchanges: [{ percent: 50, effect: { type: 'reset' } }] },
  { exchanges: [{ percent: 20, effect: { type: 'half-open', gone: 'caller' } }] },
  { exchanges: [{ percent: 20, effect: { type: 'half-open', gone: 'callee' } }] },
];
const SEEDS = Array.from({ length: scaled(2_000, 40) }, (_, seed) => seed);
/** No two aligned words are equal, so a gap, a repetition or a swap changes the stream. */
const STREAM = Buffer.from(new Uint32Array(1_500_000).map((_, index) => index).buffer);

function randomProfile(random: Random): SimProfile {
  const ppm = () => random.pick([0, 50_000]);
  const network = {
    ...DEFAULT_SIM_PROFILE.network,
    ordering: random.pick(['none', 'fifo'] as const),
    lossPpm: ppm(),
    duplicatePpm: ppm(),
    reorderPpm: ppm(),
    clogPpm: ppm(),
    inFlightMax: random.pick([null, 8]),
  };
  return { ...DEFAULT_SIM_PROFILE, network };
}

/** Both ends write while faults change, and then end their streams. */
function converse(
  seed: number,
  faults: readonly Partial<LinkState>[],
  endings: readonly ('shutdown' | 'close' | 'reset')[],
) {
  const random = createRandom(seed);
  const net = simulatedTcp(seed, { profile: randomProfile(random) });
  const caller = net.dial();
  const written = new Map<Peer, number>();
  for (let step = 0; step < 20; step++) {
    if (random.chance(1, 3))
      net.inject(random.pick(faults), { from: 'n2', to: 'n1', ...random.pick(faults) });
    const peer = random.pick([caller, ...net.accepted]);
    const start = written.get(peer) ?? 0;
    const end = start + random.int(random.pick([10, 1_000, 300_000]));
    written.set(peer, end);
    peer.socket.write(STREAM.subarray(start, end));
    net.advance(random.pick([0, 1, 500]));
  }
  caller.socket[random.pick(endings)]();
  net.accepted[0]?.socket[random.pick(endings)]();
  net.advance(500);
  net.inject();
  net.advance(200_000);
  net.accepted[0]?.socket.shutdown();
  net.advance(200_000);
  const ends = [caller, ...net.accepted];
  const streams = ends.map(({ bytes, events }, index) => ({
    isPrefix: bytes.equals(STREAM.subarray(0, bytes.length)),
    missing: (written.get(ends[1 - index] as Peer) ?? 0) - bytes.length,
    events: events.filter((event) => event !== 'drained'),
  }));
  return { net, streams };
}

describe('a simulated TCP stream', () => {
  it('delivers every byte once and in order, then FIN, and leaves no timer behind', () => {
    const whole = { isPrefix: true, missing: 0, events: ['ended'] };
    for (const seed of SEEDS) {
      const { net, streams } = converse(seed, SURVIVABLE, ['shutdown']);
      expect(streams, `seed ${seed}`).toEqual([whole, whole]);
      expect(net.world.scheduler.queue.pop()).toBeNull();
    }
  });

  it('delivers a prefix if it breaks, and FIN only after the last byte', () => {
    let truncated = 0;
    for (const seed of SEEDS) {
      const { streams } = converse(seed, [...SURVIVABLE, ...FATAL], ['shutdown', 'close', 'reset']);
      for (const { isPrefix, missing, events } of streams) {
        expect(isPrefix, `seed ${seed}`).toBe(true);
        expect(events.join(''), `seed ${seed}`).toMatch(
          missing === 0 ? /^(ended)?(ECONNRESET)?$/ : /^(ECONNRESET)?$/,
        );
        if (missing > 0) truncated++;
      }
    }
    expect(truncated).toBeGreaterThan(SEEDS.length / 2);
  });

  it('depends only on the seed', () => {
    const trace = (seed: number) => converse(seed, SURVIVABLE, ['shutdown']).net.messages;
    expect(trace(1)).toEqual(trace(1));
    expect(trace(1)).not.toEqual(trace(2));
  });
});

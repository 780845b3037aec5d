// Clocks of nodes in containers, measured from outside: what was asked for is what is seen, and
// nothing else moves.

import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { hostMonotonicMs, hostWallMs } from '../../src/base/clock.ts';
import { findHostFiles } from '../../src/runtime/docker/images/host-files.ts';
import { type Parrots, startParrots } from './support/cluster.ts';
import { describeWithEngine } from './support/engine.ts';
import { containersOf, runIn } from './support/tamper.ts';

/** Bit 25 of the capabilities of Linux: setting the clock of the machine. */
const CAP_SYS_TIME = 1n << 25n;
const RIGHT = { offsetMs: 0, ratePpm: 1_000_000 };
const nodes = ['n1', 'n2', 'n3'];
const mechanisms = findHostFiles().faketime === null ? ['host'] : ['libfaketime', 'host'];

interface Measured {
  readonly offsetMs: number;
  readonly uncertaintyMs: number;
  /** Monotonic time of this machine at the measurement, and how far off that may be. */
  readonly at: number;
  readonly atUncertainty: number;
}

describeWithEngine.each(mechanisms)('clocks of nodes in containers, by %s', (mechanism) => {
  let parrots: Parrots;
  beforeAll(async () => {
    parrots = await startParrots(nodes, { faketime: mechanism === 'libfaketime' });
  });
  beforeEach(() => Promise.all(nodes.map((node) => parrots.cluster.clocks.setClock(node, RIGHT))));
  afterAll(async () => {
    expect(await parrots?.stop()).toEqual([]);
  });

  async function measure(node: string): Promise<Measured> {
    const before = hostMonotonicMs();
    const measured = await parrots.cluster.clocks.clockOffset(node);
    if (measured === null) throw new Error(`${node} did not tell its time`);
    const after = hostMonotonicMs();
    return { ...measured, at: (before + after) / 2, atUncertainty: (after - before) / 2 };
  }

  /** Within what the issue allows for a jump of 60 s, and what could be measured. */
  async function expectOffset(node: string, plannedMs: number): Promise<void> {
    const { offsetMs, uncertaintyMs } = await measure(node);
    expect(Math.abs(offsetMs - plannedMs)).toBeLessThanOrEqual(50 + uncertaintyMs);
  }

  it('say by what they are skewed', () => {
    expect(parrots.cluster.facts['faketime']).toBe(mechanism === 'libfaketime');
  });

  it.each([60_000, -60_000, 250, 86_400_000])('jump by %d ms, and back', async (offsetMs) => {
    await expectOffset('n1', 0);
    await parrots.cluster.clocks.setClock('n1', { ...RIGHT, offsetMs });
    await expectOffset('n1', offsetMs);
    await expectOffset('n2', 0);
    await parrots.cluster.clocks.setClock('n1', RIGHT);
    await expectOffset('n1', 0);
  });

  it.each([1_050_000, 900_000, 2_000_000])('run at %d ppm from then on', async (ratePpm) => {
    const deviation = ratePpm / 1_000_000 - 1;
    await parrots.cluster.clocks.setClock('n2', { offsetMs: 5_000, ratePpm });
    const from = await measure('n2');
    // Until the planned drift is a hundred times what a measurement may be off.
    const enoughMs = (200 * (from.uncertaintyMs + 1)) / Math.abs(deviation);
    await parrots.say('n2', { type: 'wait', ms: Math.min(4_000, enoughMs) });
    const to = await measure('n2');
    const drift = (to.offsetMs - from.offsetMs) / (to.at - from.at);
    const uncertainMs =
      from.uncertaintyMs +
      to.uncertaintyMs +
      (from.atUncertainty + to.atUncertainty) * Math.abs(deviation);
    expect(Math.abs(drift - deviation)).toBeLessThanOrEqual(0.01 + uncertainMs / (to.at - from.at));
  });

  it.each([1_050_000, 2_000_000])(
    'do not jump when they begin to run at %d ppm',
    async (ratePpm) => {
      const setAt = hostMonotonicMs();
      await parrots.cluster.clocks.setClock('n2', { offsetMs: 5_000, ratePpm });
      const { offsetMs, uncertaintyMs, at, atUncertainty } = await measure('n2');
      const deviation = ratePpm / 1_000_000 - 1;
      const planned = 5_000 + (at - setAt) * deviation;
      const tolerance = 50 + uncertaintyMs + atUncertainty * deviation;
      expect(Math.abs(offsetMs - planned)).toBeLessThanOrEqual(tolerance);
    },
  );

  it('stay wrong when a node dies and comes back', async () => {
    await parrots.cluster.clocks.setClock('n1', { ...RIGHT, offsetMs: 30_000 });
    await parrots.cluster.processes.kill('n1');
    await parrots.cluster.processes.restart('n1');
    await expectOffset('n1', 30_000);
  });

  it('drift on while a node is down', async () => {
    const setAt = hostMonotonicMs();
    await parrots.cluster.clocks.setClock('n1', { offsetMs: 0, ratePpm: 1_500_000 });
    await parrots.cluster.processes.kill('n1');
    await parrots.cluster.processes.restart('n1');
    const { offsetMs, uncertaintyMs, at, atUncertainty } = await measure('n1');
    const tolerance = 50 + uncertaintyMs + atUncertainty;
    expect(Math.abs(offsetMs - (at - setAt) * 0.5)).toBeLessThanOrEqual(tolerance);
  });

  it('drift as planned from the resumption on when they were set in a pause', async () => {
    // A new life, so that when it began is known to nobody but the node.
    await parrots.cluster.processes.kill('n2');
    await parrots.cluster.processes.restart('n2');
    await parrots.cluster.processes.pause('n2');
    const setAt = hostMonotonicMs();
    await parrots.cluster.clocks.setClock('n2', { offsetMs: 0, ratePpm: 250_000 });
    await parrots.say('n3', { type: 'wait', ms: 500 });
    await parrots.cluster.processes.resume('n2');
    const { offsetMs, uncertaintyMs, at, atUncertainty } = await measure('n2');
    const tolerance = 50 + uncertaintyMs + atUncertainty;
    expect(Math.abs(offsetMs - (at - setAt) * -0.75)).toBeLessThanOrEqual(tolerance);
  });

  it('can be set while a node is down or paused', async () => {
    await parrots.cluster.processes.kill('n1');
    await parrots.cluster.clocks.setClock('n1', { ...RIGHT, offsetMs: 7_000 });
    await parrots.cluster.processes.restart('n1');
    await expectOffset('n1', 7_000);
    await parrots.cluster.processes.pause('n2');
    await parrots.cluster.clocks.setClock('n2', { ...RIGHT, offsetMs: -7_000 });
    await parrots.cluster.processes.resume('n2');
    await expectOffset('n2', -7_000);
  });

  it('are wall clocks: timers and the monotonic clock go on as they were', async () => {
    const startMs = hostMonotonicMs();
    const before = await parrots.say('n3', { type: 'clocks' });
    await parrots.cluster.clocks.setClock('n3', { offsetMs: 3_600_000, ratePpm: 3_000_000 });
    await parrots.say('n3', { type: 'wait', ms: 500 });
    await parrots.cluster.clocks.setClock('n3', { offsetMs: -3_600_000, ratePpm: 500_000 });
    await parrots.say('n3', { type: 'wait', ms: 500 });
    const after = await parrots.say('n3', { type: 'clocks' });
    const elapsedMs = hostMonotonicMs() - startMs;
    const nodeElapsedMs = Number(after['monotonic']) - Number(before['monotonic']);
    // The node's two readings lie within our two, and its timers took at least their time.
    expect(nodeElapsedMs).toBeGreaterThanOrEqual(999);
    expect(nodeElapsedMs).toBeLessThanOrEqual(elapsedMs + 5);
  });

  it('leave the clock of this machine and of the harness alone', async () => {
    const ahead = (): number => hostWallMs() - hostMonotonicMs();
    const before = ahead();
    await Promise.all(
      nodes.map((node) =>
        parrots.cluster.clocks.setClock(node, { offsetMs: 60_000, ratePpm: 1_010_000 }),
      ),
    );
    for (const node of nodes) await expectOffset(node, 60_000);
    // What a clock of NTP's is slewed by in the meantime is less.
    expect(Math.abs(ahead() - before)).toBeLessThan(50);
  });

  it('could not be moved for all: no container may set the time', async () => {
    const containers = await containersOf(parrots.runId);
    expect(containers).toHaveLength(2 * nodes.length);
    const script = "console.log(require('node:fs').readFileSync('/proc/1/status', 'utf8'))";
    for (const { id } of containers) {
      const status = await runIn(id, script);
      const [, effective = ''] = /^CapEff:\s*([0-9a-f]+)$/m.exec(status) ?? [];
      const [, bounding = ''] = /^CapBnd:\s*([0-9a-f]+)$/m.exec(status) ?? [];
      for (const set of [effective, bounding]) {
        expect(set).toMatch(/^[0-9a-f]{16}$/);
        expect(BigInt(`0x${set}`) & CAP_SYS_TIME).toBe(0n);
      }
    }
  });
});

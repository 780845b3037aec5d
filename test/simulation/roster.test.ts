// The parts of a run follow the current members.

import { expect, it, onTestFinished } from 'vitest';
import { Roster } from '../../src/faults/roster.ts';
import { inZones } from '../../src/faults/zoned-runtime.ts';
import { createRecorder } from '../../src/history/recorder.ts';
import { labelsOf } from '../../src/report/html/app/node-labels.ts';
import { Homes } from '../../src/run/clients/homes.ts';
import { createThreads, interpret } from '../../src/run/clients/interpreter.ts';
import { ClientRenewal } from '../../src/run/clients/renewal.ts';
import { Monitor } from '../../src/run/live/monitor.ts';
import { watchStatuses } from '../../src/run/live/status-watch.ts';
import { sufficient } from '../../src/run/liveness-phase.ts';
import { TopologyWatch } from '../../src/run/topology/watch.ts';
import { damageLimit } from '../../src/runtime/deployment/damage-limit.ts';
import { createSimRuntime } from '../../src/runtime/sim/sim-runtime.ts';
import { lock } from '../../workloads/lock.ts';
import { checkProgramLaunches, launchSpec } from '../support/launches.ts';
import { sleepVirtually } from './support/clusters.ts';

const system = {
  status: async () => ({ role: 'node', leader: null, details: {} }),
  isReady: (statuses) => ![...statuses.values()].includes(null),
};

async function start(runtime = createSimRuntime(), spares = ['n2', 'n3']) {
  const spec = { ...launchSpec('test'), spares };
  const cluster = await runtime.start(spec, new AbortController().signal);
  onTestFinished(async () => void (await cluster.stop()));
  const roster = new Roster(['n1']);
  return { cluster, roster, monitor: new Monitor(cluster, system, {}, roster) };
}

function change(roster: Roster, ...configurations: string[][]): void {
  roster.configurations = configurations;
  roster.active = [...new Set(configurations.flat())];
}

it('a simulated node starts as a spare, and in another version', () =>
  checkProgramLaunches(createSimRuntime(), 'test'));

it('readiness ignores spares and learners, but not a new voter', async () => {
  const { roster, monitor } = await start();
  expect([...(await monitor.poll()).keys()]).toEqual(['n1']);
  expect(monitor.accessTo('n1')).toMatchObject({ nodes: ['n1'], allNodes: ['n1', 'n2', 'n3'] });
  roster.active = ['n1', 'n2'];
  expect(monitor.isReady(await monitor.poll())).toBe(true);
  change(roster, ['n1', 'n2']);
  expect(monitor.isReady(await monitor.poll())).toBe(false);
  change(roster, ['n1']);
  expect([...(await monitor.glance(50)).keys()]).toEqual(['n1']);
});

it('a liveness core needs a quorum of every configuration', async () => {
  const live = await start();
  change(live.roster, ['a', 'b', 'c'], ['b', 'c', 'd']);
  const cores = ['ab', 'cd', 'bc', 'abd', 'abcd'].map((names) => [...names]);
  const custom = (some, statuses) => some.length * 2 > statuses.size;
  live.roster.active = [];
  live.topology = new TopologyWatch(live.roster, {});
  for (const core of ['majority', custom]) {
    expect(cores.map(await sufficient(core, live))).toEqual([false, false, true, true, true]);
  }
  expect(cores.map(await sufficient('all', live))).toEqual([false, false, false, false, true]);
});

it('disk damage stays on a minority of the smallest possible cluster', () => {
  const spec = { nodes: [...'abcdefg'], spares: ['f', 'g'] };
  expect(damageLimit(spec)).toEqual({ replicas: [...'abcde'], minority: 2 });
  expect(damageLimit({ ...spec, votersMin: 3 }).minority).toBe(1);
});

it('the lanes show when a node was a member, and in which version', async () => {
  const live = await start();
  const { cluster, roster } = live;
  const lanes = { n1: [], n2: [], n3: [] };
  const onChange = (node, status, standing) =>
    lanes[node].push(labelsOf({ role: status?.role ?? null, ...standing })[0]);
  const end = new AbortController();
  const watching = watchStatuses({ ...live, hasVersions: true, onChange }, 10_000, end.signal);
  await sleepVirtually(cluster, 1);
  cluster.launches.setLaunch('n2', { version: 'v2' });
  await cluster.processes.restart('n2');
  change(roster, ['n1'], ['n2']);
  await sleepVirtually(cluster, 10_000);
  change(roster, ['n2']);
  roster.retire('n1');
  await sleepVirtually(cluster, 10_000);
  end.abort();
  await watching;
  expect(lanes).toEqual({
    n1: ['v1, node', 'v1, leaving, node', 'removed'],
    n2: ['spare', 'v2, joining, node', 'v2, node'],
    n3: ['spare'],
  });
});

it('a spare is in a zone, and as far from the others as that zone', async () => {
  const zones = { nodes: { eu: ['n1'], us: ['n2'] }, latencyMs: { eu: { us: 40 } } };
  const { cluster } = await start(inZones(createSimRuntime(), zones), ['n3']);
  expect(cluster.zones).toEqual({ eu: ['n1', 'n3'], us: ['n2'] });
  const probe = { bytes: 64, timeoutMs: 1_000 };
  const { ms } = await cluster.links.transit({ from: 'n3', to: 'n2' }, probe);
  expect(ms).toBeGreaterThanOrEqual(40);
});

/** One thread performs these operations, and n2 replaces n1 during the first. Extensions fail. */
async function clientsOf(names: readonly string[]): Promise<readonly string[]> {
  const { cluster, roster } = await start();
  const renewal = new ClientRenewal(
    roster,
    lock.operations,
    new Homes({}, { concurrency: 1, options: {} }),
  );
  const from = ([f, ...rest]) => ({
    next({ free, processes: [process], time }) {
      if (f === undefined) return { kind: 'done' };
      if (free.length === 0) return { kind: 'pending', rest: this };
      return { kind: 'op', op: { time, process, f }, rest: from(rest) };
    },
    update: () => from([f, ...rest]),
  });
  const seen = [];
  await interpret({
    clock: cluster.clock,
    generator: from(names),
    threads: createThreads(1),
    recorder: createRecorder(cluster.clock, null, (op) => renewal.op(op)),
    renewal,
    async open(process) {
      const { home } = renewal.open(process);
      return {
        async invoke({ f }) {
          seen.push(`${process}@${home}`);
          change(roster, ['n2']);
          return f === 'extend' ? { type: 'fail', error: { code: 'x', text: '' } } : { type: 'ok' };
        },
        close: () => seen.push('close'),
      };
    },
    operationTimeoutMs: 1_000,
    deadline: 60e9,
    signal: new AbortController().signal,
    mayAbandon: () => false,
  });
  return seen;
}

it('a change replaces a client once, under a new process number', async () => {
  expect(await clientsOf(['holder', 'holder', 'holder'])).toEqual([
    '0@n1',
    'close',
    '1@n2',
    '1@n2',
  ]);
});

it('the holder of a lock keeps its client until the release', async () => {
  const seen = await clientsOf(['acquire', 'extend', 'release', 'acquire']);
  expect(seen).toEqual(['0@n1', '0@n1', '0@n1', 'close', '1@n2']);
});

it('a holder that only fails on a removed node is replaced in the end', async () => {
  const seen = await clientsOf(['acquire', ...Array(11).fill('extend')]);
  expect(seen.slice(-3)).toEqual(['0@n1', 'close', '1@n2']);
});

// How a sweep shares its host: the limits of its control group, the number of clusters, and the
// repetition of the failures that other clusters may have caused.

import { describe, expect, it } from 'vitest';
import { sleep } from '../../../src/base/clock.ts';
import { HarnessError, HookError, NodeError, UsageError } from '../../../src/base/errors.ts';
import { cpuQuota, freeGroupBytes } from '../../../src/base/host/group-limits.ts';
import { HostLoad } from '../../../src/run/capacity/host-load.ts';
import { allowedProcessors } from '../../../src/run/capacity/processors.ts';
import { StartQueue } from '../../../src/run/capacity/start-queue.ts';
import { TrialRunner } from '../../../src/search/trials/trial-runner.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';
import { doubt, LOST, MISSED, sweepEvents } from './scripted-events.ts';

describe('the limits of control groups', () => {
  const mount = (root, top, rest) => `1 2 0:3 ${root} ${top} rw shared:4 - ${rest}\n`;
  const V2 = {
    '/proc/self/cgroup': '0::/ci/job\n',
    '/proc/self/mountinfo': mount('/', '/cg', 'cgroup2 cgroup2 rw'),
    '/cg/ci/job/cpu.max': 'max 100000\n',
    '/cg/ci/job/memory.max': 'max\n',
    '/cg/ci/cpu.max': '150000 100000\n',
    '/cg/ci/cpu.stat': 'usage_usec 7000\nuser_usec 1\n',
    '/cg/ci/memory.max': '1000\n',
    '/cg/ci/memory.high': 'max\n',
    '/cg/ci/memory.current': '600\n',
    '/cg/ci/memory.stat': 'file 150\nshmem 50\ninactive_file 40\nactive_file 60\n',
  };
  const V1 = {
    '/proc/self/cgroup': '4:memory:/docker/a\n3:cpuset:/\n2:cpu,cpuacct:/docker/a\n0::/\n',
    '/proc/self/mountinfo': [
      mount('/', '/cg/cpuset', 'cgroup cgroup rw,cpuset'),
      mount('/docker/a', '/cg/cpu', 'cgroup cgroup rw,cpu,cpuacct'),
      mount('/', '/cg/memory', 'cgroup cgroup rw,memory'),
    ].join(''),
    '/cg/cpu/cpu.cfs_quota_us': '150000\n',
    '/cg/cpu/cpu.cfs_period_us': '100000\n',
    '/cg/cpu/cpuacct.usage': '7000000\n',
    '/cg/memory/memory.limit_in_bytes': '9223372036854771712\n',
    '/cg/memory/docker/a/memory.limit_in_bytes': '1000\n',
    '/cg/memory/docker/a/memory.usage_in_bytes': '600\n',
    '/cg/memory/docker/a/memory.stat':
      'active_file 1\ntotal_inactive_file 0\ntotal_active_file 100\n',
  };
  const limitsIn = (files) => {
    const read = (path) => files[path] ?? '';
    return [cpuQuota(read)?.cores, cpuQuota(read)?.usedMs(), freeGroupBytes(read)];
  };

  it.each([
    ['v2, in an ancestor', V2, [1.5, 7, 500]],
    ['v2, with a lower threshold', { ...V2, '/cg/ci/memory.high': '800\n' }, [1.5, 7, 300]],
    ['v1, in a container', V1, [1.5, 7, 500]],
    [
      'v1, without a quota',
      { ...V1, '/cg/cpu/cpu.cfs_quota_us': '-1\n' },
      [undefined, undefined, 500],
    ],
    ['another operating system', {}, [undefined, undefined, Infinity]],
  ])('%s', (_, files, expected) => {
    expect(limitsIn(files)).toEqual(expected);
  });

  it.each([
    ['0,2-3', [0, 2, 3]],
    ['8-11', [0, 1, 2, 3]],
  ])('count the idle time of the processors %s', (list, expected) => {
    const isAllowed = allowedProcessors(`Name: node\nCpus_allowed_list:\t${list}\n`, 4);
    expect([0, 1, 2, 3].filter(isAllowed)).toEqual(expected);
  });
});

/** A host with two cores. `runnable` gets the time in seconds, and includes the sweep's process. */
function hostWith(runnable, clock = createVirtualClock()) {
  const threads = () => runnable(clock.now() / 1e9);
  return {
    ...{ clock, cores: 2, limitedShare: () => 1 },
    watchIdle: () => () => Math.max(0, 3 - threads()),
    queueShare: () => Math.min(1, 2 / threads()),
  };
}

it.each([
  ['is idle', () => 1, 8, false],
  ['has two busy loops', () => 3, 6, false],
  ['has a load of 20', () => 21, 2, true],
  ['is busy with one start', (now) => (now > 57 ? 9 : 1), 8, false],
  ['has become idle', (now) => (now < 50 ? 21 : 1), 8, true],
])('sets the jobs of a host that %s', async (_, runnable, jobs, isOverloaded) => {
  const host = hostWith(runnable);
  const [load, end] = [new HostLoad(host), new AbortController()];
  const runner = new TrialRunner({ jobs: 8, onMeasured: () => 8 });
  void load.watch(end.signal, (share) => runner.follow(share));
  await host.clock.runUntilSettled(sleep(host.clock, 60_100));
  end.abort();
  expect([runner.jobs, load.overload !== null]).toEqual([jobs, isOverloaded]);
});

it.each([
  ['has had a load of 20 for a minute', () => 21, -6],
  ['has had two busy loops for a minute', () => 3, 0],
  ['has been busy with starts for 40 s', (now) => (now > 20 ? 21 : 1), 0],
])(
  'with eight running clusters, sets the free jobs of a host that %s',
  async (_, runnable, free) => {
    const host = hostWith(runnable);
    const [load, end] = [new HostLoad(host), new AbortController()];
    const runner = new TrialRunner({ jobs: 8, onMeasured: () => 8 });
    for (let index = 0; index < 8; index++) void runner.occupy(() => new Promise(() => undefined));
    await new Promise(setImmediate);
    void load.watch(end.signal, (share) => runner.follow(share, load.isStarved));
    await host.clock.runUntilSettled(sleep(host.clock, 60_100));
    end.abort();
    expect(runner.freeJobs).toBe(free);
  },
);

it.each([
  [1, 4],
  [0.5, 2],
  [0, 1],
])('with %d of 2 cores idle, %d local clusters start at once', async (idle, count) => {
  const clock = createVirtualClock();
  const queue = new StartQueue({ clock, cores: 2, watchIdle: () => () => idle });
  queue.isLocal = true;
  let starting = 0;
  for (let index = 0; index < 6; index++)
    void queue.turn(new AbortController().signal, 60_000, true).then(() => starting++);
  await clock.runUntilSettled(sleep(clock, 5_000));
  expect(starting).toBe(count);
});

const GATE = { runtime: { name: 'process' }, selection: { levels: ['scenarios'] } };

it.each([
  ['follows the load', async () => null, 1],
  ['with --jobs does not', undefined, 0],
])('a sweep %s', async (_, meter, notes) => {
  const listeners = [];
  const load = { watch: async (_, onShare) => listeners.push(onShare), overload: null };
  const during = async () => listeners[0](0.1);
  const { announced } = await sweepEvents({ ...GATE, jobs: 8, meter, load, during });
  expect(announced.filter((text) => text.includes('wait for free CPU'))).toHaveLength(notes);
});

describe('a run beside other clusters', () => {
  /**
   * The runs of `bridge` fail in these ways, and then pass. An error ends a start, and a function is
   * called during the scenario. Returns their numbers of neighbours.
   */
  async function gate(failures, jobs = 4, system = {}) {
    const clock = createVirtualClock();
    const active = new Set();
    const neighbours = [];
    const pause = async (phase, params) => {
      if (phase !== 'start' || params?.name !== 'bridge' || !(failures[0] instanceof Error)) return;
      await during(params);
      throw failures.shift();
    };
    const during = async (params, observer) => {
      active.add(params);
      await sleep(clock, params.name === 'bridge' ? 1_000 : 2_000);
      active.delete(params);
      if (params.name !== 'bridge') return;
      neighbours.push(active.size);
      if (typeof failures[0] === 'function') failures.shift()(observer);
    };
    const result = (plan) => plan.at(-1)?.name === 'bridge' && failures.shift();
    const chosen = { system, request: {} };
    // A single cluster would run `bridge` without a start.
    const selection = { ...GATE.selection, ...(jobs === 1 && { only: ['bridge'] }) };
    const settings = { ...GATE, selection, jobs, clock, chosen };
    const sweeping = sweepEvents({ ...settings, pause, during, result });
    return { ...(await clock.runUntilSettled(sweeping)), neighbours };
  }
  const unready = new NodeError({ message: 'n1 is not ready' });
  const lost = (...codes) => ({
    verdict: 'unknown',
    doubts: [
      { code: 'engine-lost', text: '', endedRun: true },
      ...codes.map((code) => ({ code, text: code })),
    ],
  });

  it.each([
    ['whose start fails', unready],
    ['whose agent does not start', new HarnessError({ message: 'the agent exited' })],
    ['whose agent ends', doubt('engine-lost')],
    ['whose agent ends before a check', lost('checker-undecided', 'required-operation-missing')],
  ])('%s is repeated alone', async (_, failure) => {
    expect(await gate([failure])).toMatchObject({
      ...{ verdict: 'valid', counts: { passed: 3 }, neighbours: [1, 0] },
      warnings: [{ code: 'start-abandoned', text: expect.stringContaining('is repeated alone') }],
    });
  });

  it.each(['no-recovery', 'node-exited', 'node-behind', 'no-failover', 'checkers-disagree'])(
    'keeps the reason %s if its agent also ends',
    async (code) => {
      const { verdict, gaps } = await gate([lost(code)]);
      expect([verdict, gaps.map((each) => each.code)]).toEqual([
        'unknown',
        expect.arrayContaining([code]),
      ]);
    },
  );

  it.each([
    ['a violation', [{ ...lost(), ...LOST }], 'invalid'],
    ['an unconfirmed violation', [(observer) => observer.violationSeen([]), lost()], 'unknown'],
    ['a takeover', [{ ...lost(), facts: [{ kind: 'takeover', group: 'cluster' }] }], 'unknown'],
  ])('still counts if it showed %s before its agent ended', async (_, failures, verdict) => {
    expect(await gate(failures)).toMatchObject({ verdict });
  });

  it.each([HookError, HarnessError])('is not repeated after a late %o', async (Failure) => {
    const fail = () => {
      throw new Failure({ message: 'late' });
    };
    await expect(gate([fail])).rejects.toThrow('late');
  });

  it('fails the sweep if it also fails alone', async () => {
    await expect(gate([unready, unready])).rejects.toBe(unready);
    const { gaps } = await gate([doubt('engine-lost'), doubt('engine-lost')]);
    expect(gaps).toMatchObject([{ code: 'engine-lost' }]);
  });

  it('must start within the startWithin of its config, unless the agent fails', async () => {
    const system = { recovery: { startWithinMs: 30_000 } };
    await expect(gate([unready], 4, system)).rejects.toBe(unready);
    const exited = new HarnessError({ message: 'the agent exited' });
    expect(await gate([exited], 4, system)).toMatchObject({ verdict: 'valid' });
  });

  it('is not repeated if it was alone, or after a mistake of the user', async () => {
    await expect(gate([unready], 1)).rejects.toBe(unready);
    await expect(gate([new UsageError({ message: 'wrong' })])).rejects.toThrow('wrong');
  });
});

function missed(check, kind) {
  const anomalies = [{ kind, summary: '', ops: [] }];
  return { verdict: 'invalid', checkers: { [check]: { verdict: 'invalid', anomalies } } };
}
const UNSERVED = missed('node-reads', 'read-not-served');
const EXCUSED = {
  verdict: 'unknown',
  doubts: [{ code: 'no-recovery', text: 'n2', causes: ['overloaded'] }],
};
const SLOW = { watch: async () => undefined, overload: 'slow' };

it('reports a node that serves no reads only if it does so alone, with a title', async () => {
  const excuses = [];
  const { violations, failedRecoveries } = await sweepEvents({
    ...{ ...GATE, bail: true, load: SLOW },
    during: async ({ name }, observer) => name === 'bridge' && excuses.push(observer.overload()),
    result: (plan) => plan.at(-1)?.name === 'bridge' && (excuses.at(-1) ? EXCUSED : UNSERVED),
  });
  expect(excuses).toEqual(['slow', null]);
  expect(violations).toMatchObject([{ text: expect.stringMatching(/^A node serves no reads/) }]);
  expect(failedRecoveries).toEqual([expect.stringMatching(/it failed again$/)]);
});

it('repeats each turn alone that has missed a deadline beside the others', async () => {
  const clock = createVirtualClock();
  const excused = new Set();
  const sweeping = sweepEvents({
    ...{ ...GATE, jobs: 4, clock, load: SLOW },
    record: () => ({ hasLeader: false, failoverMs: undefined }),
    async during(params, observer) {
      if (params.name === 'leader-killed' && observer.overload()) excused.add(params);
      await sleep(clock, 1_000);
    },
    result: (plan) => excused.has(plan.at(-1)) && EXCUSED,
  });
  expect(await clock.runUntilSettled(sweeping)).toMatchObject({
    verdict: 'valid',
    failedRecoveries: Array(3).fill(expect.stringMatching(/it recovered$/)),
  });
});

describe.each(['leader-isolated', 'leader-killed'])('the turns of %s without a leader', (name) => {
  const cluster = {
    groups: [{ name: 'cluster', nodes: ['n1', 'n2', 'n3'] }],
    ...{ gateways: [], bystanders: [], isDeclared: true },
  };
  const miss = { ...MISSED, miss: { ...MISSED.miss, expected: 'majority-serves' } };
  const NO_QUORUM = { ...doubt('no-failover'), facts: [miss] };

  /** Its first run lacks a quorum. The next two runs with a turn for each node have these results. */
  async function gate(beside, alone, during = () => undefined) {
    const results = [beside, alone];
    const excuses = [];
    let [isConfirming, hasMissed] = [false, false];
    const swept = await sweepEvents({
      ...{ ...GATE, bail: true, load: SLOW },
      record: () => ({ hasLeader: false, failoverMs: undefined }),
      onRun: ({ plan }) => {
        isConfirming = plan?.length === 3 && plan.every(({ params }) => params.name === name);
      },
      async during({ turn }, observer) {
        if (!isConfirming || turn > 0) return;
        excuses.push(observer.overload());
        during(observer);
      },
      result(plan) {
        if (isConfirming) return { cluster, ...results.shift() };
        const misses = !hasMissed && plan.at(-1)?.name === name;
        hasMissed ||= misses;
        return { cluster, ...(misses && NO_QUORUM) };
      },
    });
    return [swept.verdict, excuses];
  }

  it.each([
    ['valid', {}],
    ['unknown', NO_QUORUM],
    ['invalid', UNSERVED],
  ])('run alone after an overload, and are %s', async (verdict, alone) => {
    expect(await gate(EXCUSED, alone)).toEqual([verdict, ['slow', null]]);
  });

  it.each([
    ['lack a quorum', { ...EXCUSED, facts: [miss] }],
    ['end early', { ...EXCUSED, scenarios: [{ outcome: 'unfinished', events: [] }] }],
  ])('are unknown if they %s alone, on a host that is still overloaded', async (_, alone) => {
    expect(await gate(EXCUSED, alone)).toEqual(['unknown', ['slow', null]]);
  });

  it('run again after a false alarm has ended them', async () => {
    const alarm = (observer) => observer.violationSeen([{ signature: 'set/lost-element' }]);
    expect(await gate({}, NO_QUORUM, alarm)).toEqual(['unknown', ['slow', null]]);
  });
});

it('still excuses a missed deadline after an accepted one', async () => {
  const known = [{ signature: 'recovery/not-recovered', expires: '2030-01-01' }];
  let result = null;
  const { violations } = await sweepEvents({
    ...{ ...GATE, load: SLOW, policy: { expect: 'valid', today: '2027-01-01', known } },
    async during({ name }, observer) {
      if (name === 'leader-isolated') result = missed('recovery', 'not-recovered');
      // Only the load of the other clusters makes this one late.
      else if (name === 'bridge' && !observer.repeatsRecovery())
        result = observer.overload() ? EXCUSED : UNSERVED;
      else result = null;
    },
    result: (plan) => plan.length > 0 && result,
  });
  expect(violations.map(({ signature }) => signature)).toEqual(['recovery/not-recovered']);
});

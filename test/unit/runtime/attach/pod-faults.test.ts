// Isolation, deletions and returns of pods, without a cluster.

import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { describe, expect, it, vi } from 'vitest';
import { partition } from '../../../../nemeses/partition/partition.ts';
import { OutsideEvidence } from '../../../../nemeses/parts/outside-evidence.ts';
import { createRealClock } from '../../../../src/base/clock.ts';
import { createRandom } from '../../../../src/base/random.ts';
import { outsideCutsOf } from '../../../../src/faults/wanted.ts';
import { rollOut } from '../../../../src/runtime/attach/kubernetes/namespace/rollout.ts';
import {
  gatewaysIn,
  outsideRules,
  probePortsOf,
} from '../../../../src/runtime/attach/kubernetes/outside-rules.ts';
import { PodDeleter } from '../../../../src/runtime/attach/kubernetes/pod-deleter.ts';
import { PodReturns } from '../../../../src/runtime/attach/kubernetes/pod-returns.ts';
import { PodWatch } from '../../../../src/runtime/attach/kubernetes/pod-watch.ts';
import { backOffMsOf, restartsAfter } from '../../../../src/runtime/attach/kubernetes/pods.ts';

const clock = createRealClock();
const pod = (name, isReady = true) => ({
  metadata: { name, uid: name, ownerReferences: [{ uid: 'set', controller: true }] },
  spec: { containers: [] },
  status: {
    conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
    containerStatuses: [{ name: 'db', ready: isReady, state: { running: {} } }],
  },
});

describe('a partition of pods', () => {
  const nodes = ['n1', 'n2', 'n3'];
  const resolve = (params, view = { hasOutside: true }) =>
    partition.resolve(
      { params },
      { nodes, running: nodes, leader: 'n2', ...view },
      createRandom(1),
    );

  it.each([[{ shape: 'leader' }], [{ shape: 'isolate', nodes: ['n2'] }]])(
    'cuts the isolated side of %j from the API server, and only with pods',
    (params) => {
      const resolved = resolve(params);
      expect(partition.asks(resolved).outside).toEqual([{ node: 'n2', reach: 'all-but-probes' }]);
      expect(partition.text(resolved)).toBe('n1 n3 | n2, and n2 | API server');
      expect(partition.aimed({ params }, resolved).params.outside).toEqual({ nodes: ['n2'] });
      expect(Object.keys(resolve(params, {}))).toEqual(['cut']);
    },
  );

  it('leaves the API server to both ends of a bridge', () => {
    expect(resolve({ shape: 'bridge' })).not.toHaveProperty('outside');
  });

  it('applies the widest of overlapping cuts', () => {
    const asks = ['all', 'api-server'].map((reach) => ({ outside: [{ node: 'n1', reach }] }));
    expect(outsideCutsOf(asks)).toEqual([{ node: 'n1', reach: 'all' }]);
  });

  it.each([
    [
      [
        { before: 4, after: 5 },
        { before: 9, after: 10 },
      ],
      true,
      'could not reach the API server (6 dropped)',
    ],
    [[{ before: 4, after: 5 }, null], true, 'could not reach the API server (1 dropped)'],
    [
      [
        { before: 4, after: 5 },
        { before: 5, after: 5 },
      ],
      false,
      'still reached the API server',
    ],
  ])('decides by the last probe of %j', async (probes, effective, summary) => {
    const orchestrator = { probeCut: async () => probes.shift() };
    const evidence = new OutsideEvidence({ orchestrator }, 'iptables', ['n1']);
    await evidence.during();
    expect(await evidence.conclude()).toMatchObject({ effective, summary: `n1 ${summary}` });
  });
});

describe('the rules for what is not a node', () => {
  const state = {
    reach: undefined,
    peers: ['10.1.0.2'],
    apiServer: [{ host: '10.96.0.1' }, { host: '192.0.2.1', port: 6443 }],
    machine: ['10.1.0.1'],
    probePorts: [8008],
    departed: [],
    neighbours: ['10.1.0.9'],
  };
  const inbound = (changes) =>
    outsideRules({ ...state, ...changes })
      .match(/(?<=^-A ordeal-in ).*/gm)
      ?.slice(2);

  it.each([
    [{}, undefined],
    [{ reach: 'all' }, ['-j ordeal-outside']],
    [
      { reach: 'all-but-probes' },
      ['-s 10.1.0.1 -p tcp --dport 8008 -j RETURN', '-j ordeal-outside'],
    ],
    [
      { reach: 'api-server' },
      ['-s 10.96.0.1 -j ordeal-outside', '-s 192.0.2.1 -p tcp --sport 6443 -j ordeal-outside'],
    ],
    [
      { departed: ['10.1.0.3'] },
      ['-s 10.1.0.1 -j RETURN', '-s 10.1.0.9 -j RETURN', '-s 10.1.0.3/16 -j DROP'],
    ],
  ])('for %j, after those for loopback and peers', (changes, rules) => {
    expect(inbound(changes)).toEqual(rules);
  });

  it('finds the ports and the source of probes', () => {
    const container = {
      ports: [{ name: 'api', containerPort: 8008 }],
      readinessProbe: { httpGet: { port: 'api' } },
      livenessProbe: { tcpSocket: { port: 5432 } },
      startupProbe: {},
    };
    expect(probePortsOf({ spec: { containers: [container] } })).toEqual([8008, 5432]);
    const routes =
      'Iface\tDestination\tGateway\neth0\t00000000\t0100F40A\neth0\t0100F40A\t00000000';
    expect(gatewaysIn(routes)).toEqual(['10.244.0.1']);
  });
});

it('holds and then deletes the pods of one step together, in the order of their names', async () => {
  const calls = [];
  const api = { kubectl: { require: async (_, words) => calls.push(words.join(' ')) } };
  const deleter = new PodDeleter(api, clock, { hold: async (pods) => calls.push(`hold ${pods}`) });
  const deletion = { isForced: true, isHeld: true };
  await Promise.all(['db-10', 'db-2'].map((name) => deleter.delete(pod(name), deletion)));
  expect(calls).toEqual([
    'hold db-2,db-10',
    'delete pod db-2 db-10 --wait=false --force --grace-period=0',
  ]);
});

it('follows a stream of changes, which an older list does not undo', async () => {
  const child = Object.assign(new EventEmitter(), {
    ...{ stdout: new PassThrough(), stderr: new PassThrough(), kill: vi.fn() },
  });
  const list = Promise.withResolvers();
  const [a, b] = [pod('a'), pod('b')];
  const watch = new PodWatch(
    { stream: () => child, list: () => list.promise },
    clock,
    [a],
    () => undefined,
  );
  const running = watch.run();
  for (const event of [
    { type: 'DELETED', object: a },
    { type: 'ADDED', object: b },
  ])
    child.stdout.write(`${JSON.stringify(event)}\n`);
  await vi.waitFor(() => expect(watch.pods).toEqual([b]));
  list.resolve([a]);
  watch.stop();
  await running;
  expect(watch.pods).toEqual([b]);
  expect(child.kill).toHaveBeenCalled();
});

describe('the return of a pod', () => {
  function setUp(first, ordered = ['set']) {
    const nodes = [
      { pod: pod('db-0', false), whyDown: () => undefined, isUp: true, ...first },
      { pod: pod('db-1'), isGone: true, whyDown: () => 'pod db-1 has no running replacement' },
    ];
    const watch = new PodWatch({}, clock, [], () => undefined);
    const context = { watch, clock, limitMs: 1, hurry: new AbortController().signal };
    const parts = { context, nodes: () => nodes, ordered: new Set(ordered), isCut: () => false };
    return { returns: new PodReturns(parts), node: nodes[1], context };
  }

  it('is not awaited behind a faulty pod of an ordered StatefulSet', async () => {
    const { returns, node, context } = setUp({ isGone: true, isFaulted: true });
    context.limitMs = Number.POSITIVE_INFINITY;
    await returns.afterHealing(node);
    expect(returns.isBlocked(node)).toBe(true);
    const parallel = setUp({ isGone: true, isFaulted: true }, []);
    expect(parallel.returns.isBlocked(parallel.node)).toBe(false);
  });

  it('counts as blocked once it has not started beside another fault, until it runs', async () => {
    const { returns, node, context } = setUp({ isFaulted: true }, []);
    let now = 0;
    Object.assign(context, { limitMs: 1e9, clock: { now: () => (now += 60e9) } });
    await returns.afterHealing(node);
    expect(returns.isBlocked(node)).toBe(true);
    node.isUp = true;
    expect(returns.isBlocked(node)).toBe(false);
  });

  it('is no error if it never happens, and names the pod that is not ready', async () => {
    const { returns, node } = setUp({});
    await returns.afterHealing(node);
    expect(returns.whyDown(node)).toBe(
      'pod db-0 is not ready: container db has not passed its probes, so its StatefulSet does not replace pod db-1',
    );
  });

  it('is incomplete while fewer pods are ready than at the start, whichever they are', () => {
    const [leader, standby] = [true, false].map((isReady, index) => ({
      ...{ id: `n${index + 1}`, pod: pod(`db-${index}`, isReady), startedAt: index },
      whyDown: () => undefined,
    }));
    const context = { limitMs: 1, own: {} };
    const parts = { context, nodes: () => [leader, standby], ordered: new Set() };
    const returns = new PodReturns(parts);
    returns.noteStart();
    leader.pod = pod('db-0', false);
    expect(returns.unready([])).toMatchObject({ node: 'n2', startingUntil: 1_000_001 });
    standby.pod = pod('db-1');
    expect(returns.unready([])).toBeNull();
  });

  it("allows for a sidecar's back-off and the first probe, but not for a crash loop", () => {
    const node = {
      id: 'n1',
      pod: pod('db-0'),
      startedAt: 0,
      exitCount: 1,
      whyDown: () => undefined,
    };
    const context = { limitMs: 30_000, own: {} };
    const returns = new PodReturns({ context, nodes: () => [node], ordered: new Set() });
    returns.noteStart();
    node.pod = pod('db-0', false);
    node.pod.spec.containers = [{ readinessProbe: { initialDelaySeconds: 60 } }];
    node.pod.status.containerStatuses[0].state = {
      waiting: { message: 'back-off 40s restarting' },
    };
    const seconds = () => returns.unready([]).startingUntil / 1e9;
    expect(seconds()).toBe(40 + 30 + 70);
    context.own = undefined;
    expect(seconds()).toBe(40 + 30 + 70);
    node.isUp = true;
    expect(seconds()).toBe(40 + 600 + 70);
    node.exitCount = 3;
    expect(seconds()).toBe(70);
    context.limitMs = 60_000;
    expect(returns.readinessLagMs()).toBe(31_000);
  });

  it('excuses only a pod with a lost claim, and those that wait for it', () => {
    const nodes = [0, 1, 2].map((index) => ({
      ...{ id: `n${index + 1}`, pod: pod(`db-${index}`), startedAt: index },
      whyDown: () => undefined,
    }));
    const parts = { context: { limitMs: 1 }, nodes: () => nodes, ordered: new Set(['set']) };
    const returns = new PodReturns(parts);
    returns.noteStart();
    nodes[1].pod = pod('db-1', false);
    nodes[2].isGone = true;
    expect(returns.unready(['n2'])).toBeNull();
    nodes[0].pod = pod('db-0', false);
    expect(returns.unready(['n2'])).toMatchObject({ node: 'n1' });
  });

  it("follows the pod's policy and the kubelet's back-off", () => {
    const after = (restartPolicy) =>
      [0, 1].map((code) => restartsAfter({ spec: { restartPolicy } }, code));
    expect([undefined, 'OnFailure', 'Never'].map(after)).toEqual([
      [true, true],
      [false, true],
      [false, false],
    ]);
    const state = { waiting: { message: 'back-off 1m20s restarting failed container=db' } };
    expect(backOffMsOf({ spec: {}, status: { containerStatuses: [{ state }] } })).toBe(80_000);
  });
});

describe('a rollout', () => {
  const setOf = (uid, type) => ({
    ...{ kind: 'StatefulSet', metadata: { name: uid, uid } },
    spec: { updateStrategy: { type } },
  });
  const workloads = [setOf('set', 'RollingUpdate'), setOf('manual', 'OnDelete')];
  const context = { watch: { until: async () => undefined }, limitMs: 1, hurry: {} };

  /** Kubernetes replaces the pods of the `replaced` nodes, and then stalls. */
  function roll(targets, replaced, lastOwner = 'set') {
    const nodes = [0, 1, 2].map((index) => ({
      ...{ id: `n${index + 1}`, pod: pod(`db-${index}`), isUp: true },
      expectDeletion: vi.fn(),
    }));
    nodes[2].pod.metadata.ownerReferences[0].uid = lastOwner;
    const among = (ids) => nodes.filter(({ id }) => ids.includes(id));
    async function restart() {
      for (const node of among(replaced)) node.pod.metadata.uid += '-new';
    }
    return rollOut(among(targets), nodes, workloads, { rollOut: restart }, context);
  }

  it("ends only when all pods of its targets' StatefulSet are new", async () => {
    expect((await roll(['n3'], ['n3'])).problem).toContain('has stalled');
    const all = ['n1', 'n2', 'n3'];
    expect(await roll(['n3'], all)).toEqual({ replaced: all });
  });

  it('is impossible if Kubernetes would leave one of its targets running', async () => {
    expect(await roll(['n1', 'n2', 'n3'], ['n1', 'n2'], 'manual')).toMatchObject({
      isImpossible: true,
      problem: expect.stringMatching(/controls n3$/),
    });
  });
});

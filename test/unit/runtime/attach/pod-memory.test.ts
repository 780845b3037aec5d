// The agent shares the memory limit of its pod.

import { expect, it } from 'vitest';
import { unlessDistorted } from '../../../../src/run/judging/distortions.ts';
import { agentContainer } from '../../../../src/runtime/attach/kubernetes/agent-container.ts';
import { PodCluster } from '../../../../src/runtime/attach/kubernetes/pod-cluster.ts';
import {
  headroomWarnings,
  memoryLimit,
} from '../../../../src/runtime/attach/kubernetes/pod-memory.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const limited = (memory) => ({ resources: { limits: { memory } } });
const pod = (limits, status = {}, spec = {}) => ({
  metadata: { name: 'db', uid: 'db' },
  spec: {
    containers: limits.map((memory, index) => ({ name: `c${index}`, ...limited(memory) })),
    ...spec,
  },
  status,
});
const exited = (exitCode, reason) => ({
  containerStatuses: [{ name: 'c0', restartCount: 0, state: { terminated: { exitCode, reason } } }],
});

it('starts the agent from a loaded image, with a small heap', () => {
  expect(agentContainer('agent', 'ordeal-agent:latest', 'uid', false)).toMatchObject({
    imagePullPolicy: 'IfNotPresent',
    command: expect.arrayContaining(['--max-semi-space-size=1']),
  });
});

it.each([
  [['1Gi', '1k'], {}, 2 ** 30 + 1_000],
  [['129e6', '2000m'], {}, 129_000_002],
  [['1Gi', undefined], {}, Number.POSITIVE_INFINITY],
  [[undefined], limited('1M'), 1e6],
  [['1M'], { initContainers: [{ restartPolicy: 'Always', ...limited('2M') }] }, 3e6],
])('adds the limits %j and %j', (limits, spec, bytes) => {
  expect(memoryLimit(pod(limits, {}, spec))).toBe(bytes);
});

it.each([
  ['1Gi', '1024000Ki', ['uses 1000 MiB of its limit of 1024 MiB']],
  ['128Mi', '20Mi', []],
  ['128Mi', null, ['uses an unknown part of its limit of 128 MiB']],
  ['1Gi', null, []],
  [undefined, '1Gi', []],
])('checks the headroom of a limit of %s with %s in use', async (limit, memory, texts) => {
  const items = memory ? [{ metadata: { name: 'db' }, containers: [{ usage: { memory } }] }] : [];
  expect(await headroomWarnings([pod([limit])], { metrics: async () => items })).toEqual(
    texts.map((text) => expect.stringContaining(text)),
  );
});

it.each([
  ['unknown', ['1Gi'], exited(137, 'OOMKilled')],
  ['unknown', ['1Gi'], exited(137, 'Error')],
  ['unknown', ['1Gi'], { phase: 'Failed', ...exited(137, 'OOMKilled') }],
  ['unknown', [undefined], exited(137, 'OOMKilled')],
  [
    'unknown',
    [undefined],
    { phase: 'Failed', reason: 'Evicted', message: 'low on resource: memory' },
  ],
  ['invalid', ['1Gi', undefined], exited(137, 'OOMKilled')],
  ['invalid', [undefined], exited(137, 'Error')],
  ['invalid', ['1Gi'], exited(1, 'Error')],
])('a violation is %s with the limits %j after %j', async (verdict, limits, status) => {
  const [warnings, exits] = [[], []];
  // No container has this name, so no log is followed.
  const api = { attachment: { container: 'none' }, list: async () => [pod(limits, status)] };
  const spec = {
    nodes: ['n1'],
    directory: temporaryFolder('pods'),
    onWarning: (each) => warnings.push(each),
  };
  const members = [{ pod: pod(limits), api }];
  const cluster = new PodCluster({ api, spec, members, signal: new AbortController().signal });
  cluster.onNodeExit(({ reason }) => exits.push(reason));
  await cluster.stop();
  expect(exits.map((reason) => reason.includes("Ordeal's agent"))).toEqual([verdict === 'unknown']);
  const checkers = { set: { verdict: 'invalid', anomalies: [{ summary: 'lost a write' }] } };
  expect(unlessDistorted(checkers, { doubts: [], warnings }).set.verdict).toBe(verdict);
});

// The scenarios that only pods have. `disk-wiped` is the one for a lost volume claim.

import { ANY, FIXED, failover, type Scenario, WITH_LEADER, writes } from './entry.ts';

/** Longer than a failover, so that a lease in the API server expires. */
const outage = { await: 'time', failovers: 1.5 } as const;

export const podScenarios: readonly Scenario[] = [
  {
    name: 'leader-loses-api',
    clause: 'the leader reaches its peers, but not the API server',
    steps: [{ inject: 'cut-api', on: 'leader' }, outage],
    leaders: WITH_LEADER,
  },
  {
    name: 'api-unreachable',
    clause: 'no node reaches the API server',
    steps: [{ inject: 'cut-api', on: 'all' }, outage],
    votersMin: 1,
    leaders: [...ANY, ...FIXED],
  },
  {
    name: 'leader-loses-probes',
    clause: "the leader is isolated, also from the kubelet's probes",
    steps: [{ inject: 'isolate-fully', on: 'leader' }, ...failover],
    leaders: WITH_LEADER,
  },
  {
    name: 'leader-crashes-in-place',
    clause: 'the leader is killed, and the kubelet restarts it in its pod',
    steps: [writes, { inject: 'crash', on: 'leader' }],
    votersMin: 1,
    leaders: [...ANY, ...FIXED],
  },
  {
    name: 'all-pods-deleted',
    clause: 'all pods are deleted at once',
    steps: [writes, { inject: 'delete', on: 'all' }],
    replaces: ['all-stop'],
    votersMin: 1,
    leaders: [...ANY, ...FIXED],
    mayNeedOperator: true,
  },
  {
    name: 'rollout',
    clause: 'Kubernetes replaces the pods one after another, as fast as their probes allow',
    steps: [writes, { inject: 'rollout', on: 'all' }],
    votersMin: 1,
    leaders: [...ANY, ...FIXED],
  },
];

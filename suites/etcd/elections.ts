// The options for elections: https://etcd.io/docs/v3.4/tuning/.

import type { JsonObject, SystemOption } from 'ordeal';

/** A single node also waits for an election at every start. */
const SINGLE_NODE_TIMEOUT_MS = 200;
/** The ratio of etcd's defaults. It refuses to start with less than 5. */
const HEARTBEATS_PER_TIMEOUT = 10;

export const electionOptions: readonly SystemOption[] = [
  {
    name: 'election-timeout',
    summary: 'in ms; 0: ten heartbeat intervals, or else 1,000 (200 for a single node)',
    default: 0,
  },
  { name: 'heartbeat-interval', summary: 'in ms; 0: a tenth of the election timeout', default: 0 },
  {
    name: 'pre-vote',
    summary: 'default: off in etcd 3.4, and on in later versions',
    default: 'default',
    choices: ['default', 'on', 'off'],
  },
];

export function electionFlags(options: JsonObject, nodes: number): readonly string[] {
  const heartbeatMs = Number(options['heartbeat-interval']);
  const timeoutMs =
    Number(options['election-timeout']) ||
    heartbeatMs * HEARTBEATS_PER_TIMEOUT ||
    (nodes === 1 ? SINGLE_NODE_TIMEOUT_MS : 0);
  const timing = [
    `--heartbeat-interval=${heartbeatMs || Math.ceil(timeoutMs / HEARTBEATS_PER_TIMEOUT)}`,
    `--election-timeout=${timeoutMs}`,
  ];
  const preVote = options['pre-vote'] ?? 'default';
  return [
    ...(timeoutMs > 0 ? timing : []),
    ...(preVote === 'default' ? [] : [`--pre-vote=${preVote === 'on'}`]),
  ];
}

// Restores a Galera Cluster without a primary component, from its most advanced member.
// https://mariadb.com/docs/galera-cluster/high-availability/resetting-the-quorum-cluster-bootstrap

import { setTimeout } from 'node:timers/promises';
import type { NodeId, OutageLinks } from 'ordeal';
import { closing, connect, show } from './connection.ts';

export interface Position {
  readonly node: NodeId;
  /** The UUID of the cluster's history. */
  readonly history: string;
  /** -1 for a member without a known state. */
  readonly seqno: number;
}

const POLL_MS = 500;
/** The server exits right after it has logged its position. An earlier line is from another start. */
const LAST_LINES = 5;
/**
 * An address without peers starts a primary component. Unlike `--wsrep-new-cluster`, this form does
 * not need `safe_to_bootstrap: 1` in grastate.dat, which the official image has no means to set.
 */
const WITHOUT_PEERS = '--wsrep-cluster-address=gcomm://0.0.0.0';

export async function bootstrapGalera(cluster: OutageLinks, signal: AbortSignal): Promise<void> {
  const states = await Promise.all(cluster.members.map((node) => stateOf(cluster, node, signal)));
  // A second primary component would be a split brain.
  if (states.some((state) => state?.isPrimary)) return;
  const running = states.flatMap((state) => (state?.isConnected ? state : []));
  if (running.length < states.length) return restartAll(cluster, signal);
  await closing(connect(cluster, mostAdvanced(running).node, signal), (connection) =>
    connection.query("SET GLOBAL wsrep_provider_options = 'pc.bootstrap=YES'"),
  );
}

async function restartAll(cluster: OutageLinks, signal: AbortSignal): Promise<void> {
  await Promise.all(cluster.members.map((node) => cluster.stop(node)));
  const extraArgs = ['--wsrep-recover', '--skip-log-error'];
  const logs = await Promise.all(
    cluster.members.map((node) => cluster.runToExit(node, { extraArgs })),
  );
  const positions = cluster.members.map((node, index) => positionIn(logs[index] ?? '', node));
  const start = ({ node, history, seqno }: Position, ...more: readonly string[]): Promise<void> =>
    cluster.restart(node, {
      extraArgs: [
        `--wsrep-start-position=${history}:${seqno}`,
        '--skip-wsrep-new-cluster',
        ...more,
      ],
    });
  const first = mostAdvanced(positions);
  await start(first, WITHOUT_PEERS);
  while (!(await stateOf(cluster, first.node, signal))?.isPrimary)
    await setTimeout(POLL_MS, undefined, { signal });
  await Promise.all(positions.filter((each) => each !== first).map((each) => start(each)));
}

async function stateOf(
  cluster: OutageLinks,
  node: NodeId,
  signal: AbortSignal,
): Promise<(Position & { readonly isPrimary: boolean; readonly isConnected: boolean }) | null> {
  const names = ['wsrep_cluster_status', 'wsrep_local_state_uuid', 'wsrep_last_committed'];
  return closing(connect(cluster, node, signal), async (connection) => {
    const values = await show(connection, 'GLOBAL STATUS', names);
    const [component = '', history = '', seqno] = names.map((name) => values[name]);
    return {
      ...{ node, history, seqno: Number(seqno) },
      ...{ isPrimary: component === 'Primary', isConnected: /primary/i.test(component) },
    };
  }).catch(() => null);
}

/** Every member must report a position, because a silent one may have the latest writes. */
export function positionIn(log: string, node: NodeId): Position {
  const lines = log.trimEnd().split('\n').slice(-LAST_LINES);
  const [, history, seqno] = /.*Recovered position: +([\w-]+):(-?\d+)/s.exec(lines.join()) ?? [];
  if (history !== undefined) return { node, history, seqno: Number(seqno) };
  throw new Error(
    `${node} reported no position for --wsrep-recover; either its data is damaged, or its command does not pass further arguments to the server. Its last line: ${lines.at(-1)}`,
  );
}

export function mostAdvanced(positions: readonly Position[]): Position {
  const known = positions.filter(({ seqno }) => seqno >= 0);
  if (new Set(known.map(({ history }) => history)).size === 1)
    return known.reduce((best, each) => (each.seqno > best.seqno ? each : best));
  const all = positions.map(({ node, history, seqno }) => `${node} at ${history}:${seqno}`);
  throw new Error(`expected positions in one history, got ${all.join(', ')}`);
}

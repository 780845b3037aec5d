// Sends a system's read requests to each node of the recovered cluster, without failover.

import type { CheckResult } from '../../../checkers/checker.ts';
import { LIVENESS_BOUND_MS } from '../../../checkers/liveness.ts';
import { checkNodeReads, type NodeRead } from '../../../checkers/node-reads.ts';
import { sleep } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import type { Body, NodeId } from '../../node/types.ts';
import type { NodeAccess } from '../../system/node-access.ts';
import type { LiveRun } from '../live/live-run.ts';
import { nodeOptionsOf } from '../parts.ts';
import type { PreparedRun } from './prepare.ts';

const ATTEMPT_MS = 1_500;
const PAUSE_MS = 100;

/** Null if the check does not apply. A read may depend on a node whose disk is damaged. */
export async function readFromEachNode(
  { spec, dependencies }: PreparedRun,
  { roster, monitor, signals }: LiveRun,
  undamaged: readonly NodeId[],
): Promise<CheckResult | null> {
  const reads = dependencies.system.hunts?.reads;
  if (reads === undefined) return null;
  if (!roster.active.every((node) => undamaged.includes(node))) return null;
  const options = nodeOptionsOf(dependencies.system, spec);
  const results = await Promise.all(
    roster.members.flatMap((node) => {
      const access = monitor.accessTo(node);
      return reads(node, access.nodes, options).map((body) =>
        readUntilServed(access, body, signals.work),
      );
    }),
  );
  return signals.work.aborted || results.length === 0 ? null : checkNodeReads(results);
}

async function readUntilServed(
  access: NodeAccess,
  body: Body,
  signal: AbortSignal,
): Promise<NodeRead> {
  const { clock, node } = access;
  const deadline = clock.now() + LIVENESS_BOUND_MS * 1e6;
  for (;;) {
    const error = await errorOfRead(access, body).catch(messageOf);
    const time = clock.now();
    if (error === null || time >= deadline || signal.aborted)
      return { node, request: body.type, error, time };
    await sleep(clock, PAUSE_MS, signal);
  }
}

async function errorOfRead(access: NodeAccess, body: Body): Promise<string | null> {
  const connection = await access.connect();
  const reply = await connection.request(body, ATTEMPT_MS);
  if (reply.kind !== 'reply') return 'no response';
  return reply.body.type === 'error' ? String(reply.body['text']) : null;
}

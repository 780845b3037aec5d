// Learns which functions a calm load keeps running.

import { OVER, sleep } from '../../../base/clock.ts';
import { allEnded } from '../../../faults/control/pacing.ts';
import { abilityOf } from '../../../faults/vocabulary/ability-of.ts';
import type { Op } from '../../../history/types.ts';
import type { NodeId } from '../../../node/types.ts';
import type { TraceRule } from '../../../runtime/abilities/functions.ts';
import type { LiveRun } from '../../live/live-run.ts';

/** The windows are short, so that periodic work, such as a snapshot every 20 writes, misses several. */
const WINDOWS = { count: 8, commonMin: 6 };
/** From a usual heartbeat interval to the longest wait for an infrequent kind of operation. */
const WINDOW_MS = { minimum: 100, maximum: 1_000 };
/** A tenth of the shortest window, so that polling barely lengthens one. */
const TICK_MS = 10;

export async function traceAll(
  { cluster }: LiveRun,
  nodes: readonly NodeId[],
  rule: TraceRule | null,
): Promise<void> {
  await allEnded(nodes.map((node) => abilityOf(cluster, 'functions').setTrace(node, rule)));
}

export async function learnCommonFunctions(
  live: LiveRun,
  nodes: readonly NodeId[],
): Promise<ReadonlySet<string>> {
  const functions = abilityOf(live.cluster, 'functions');
  const hits = new Map<string, Set<number>>();
  const end = new AbortController();
  let window = 0;
  // Each node reports a function once for each rule, but its reports may arrive during the next call.
  const latest = new Map<string, number>();
  functions.watchHits((node, { name }) => {
    const key = `${node} ${name}`;
    const index = Math.max(window, (latest.get(key) ?? -1) + 1);
    latest.set(key, index);
    hits.set(name, (hits.get(name) ?? new Set<number>()).add(index));
  }, end.signal);
  try {
    for (let next = 0; next < WINDOWS.count && !live.signals.work.aborted; next++) {
      await traceAll(live, nodes, { type: 'observe' });
      window = next;
      await allEnded([live.monitor.poll(), awaitEachKind(live)]);
    }
  } finally {
    await traceAll(live, nodes, null).finally(() => end.abort(OVER));
  }
  return new Set([...hits].flatMap(([name, { size }]) => (size >= WINDOWS.commonMin ? name : [])));
}

/** Waits until each kind of client operation so far has been invoked and answered again. */
async function awaitEachKind({ recording, cluster, signals }: LiveRun): Promise<void> {
  const { recorder } = recording;
  const missing = new Set<string>();
  for (const op of recorder.history) if (op.type === 'ok') missing.add(op.f);
  const invoked = new Set<Op['process']>();
  let next = recorder.history.length;
  const end = cluster.clock.now() + WINDOW_MS.maximum * 1e6;
  await sleep(cluster.clock, WINDOW_MS.minimum, signals.work);
  while (missing.size > 0 && cluster.clock.now() < end && !signals.work.aborted) {
    await sleep(cluster.clock, TICK_MS, signals.work);
    for (const op of recorder.history.slice(next)) {
      next++;
      if (op.type === 'invoke') invoked.add(op.process);
      else if (invoked.has(op.process)) missing.delete(op.f);
    }
  }
}

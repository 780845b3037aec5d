// Reads the keys that a workload wrote only once from every node, after all other checks of the nodes.

import type { LiveRun } from '../live/live-run.ts';
import { FINAL_TIMEOUT_MS } from './final-phase.ts';
import type { PreparedRun } from './prepare.ts';

/** The repeated reads of one missing key take almost the limit of final reads. */
const TIMEOUT_MS = 3 * FINAL_TIMEOUT_MS;

/** These reads only add evidence. The final reads have shown that the system serves, so they may fail. */
export async function confirmWrites(
  { spec, work }: PreparedRun,
  { clients, signals }: LiveRun,
): Promise<void> {
  if (work.confirmWrites === undefined || spec.script !== null) return;
  const nodes = clients.renewal.clientNodes.map((node) => clients.threadsOn(node));
  for (const generator of work.confirmWrites(nodes.filter(({ length }) => length > 0))) {
    if (signals.work.aborted) return;
    await clients.interpret(generator, TIMEOUT_MS);
  }
}

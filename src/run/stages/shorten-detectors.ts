// Shortens the servers' failure detectors before the first operation, and again after each restart.

import { messageOf } from '../../base/errors.ts';
import { clip } from '../../base/text.ts';
import type { NodeId } from '../../node/types.ts';
import type { Fact } from '../../results/facts.ts';
import type { FailureDetectors, Shortening } from '../../system/failure-detectors.ts';
import type { NodeAccess } from '../../system/node-access.ts';
import { StartHooks } from '../lifecycle/start-hooks.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from './prepare.ts';

/** A restarted node that does not reply within this time gets another attempt. */
const ATTEMPT_MS = 15_000;
/** A server's error may quote the whole command. */
const REASON_MAX = 160;

/** Undefined if the run keeps the configured timeouts. */
export function detectorsOf({ spec, dependencies }: PreparedRun): FailureDetectors | undefined {
  return spec.failureDetectors === 'short' && spec.runtime !== 'sim'
    ? dependencies.system.failureDetectors
    : undefined;
}

/** A node that refuses keeps its timeouts, and the run continues. */
export async function shortenDetectors(
  run: PreparedRun,
  live: LiveRun,
  { appliesTo, shorten }: FailureDetectors,
): Promise<void> {
  const { monitor, signals, roster } = live;
  // A refusal must not end the run.
  const attempt = (
    { giveUp: _, noteRefusal: __, ...access }: NodeAccess,
    signal: AbortSignal,
    earlier?: Shortening,
  ): Promise<Shortening> => shorten(access, signal, earlier?.shortened);
  const refused = (error: unknown): Shortening => ({
    shortened: [],
    refusal: messageOf(error),
    isVolatile: false,
  });
  const results = await Promise.all(
    roster.members.filter(appliesTo).map(async (node) => ({
      node,
      ...(await attempt(monitor.accessTo(node), signals.run).catch(refused)),
    })),
  );
  if (signals.run.aborted) return;
  run.facts.push(...results.flatMap(({ node, ...result }) => factsOf(node, result)));
  const nodes = results.flatMap(({ node, isVolatile }) => (isVolatile ? node : []));
  if (nodes.length === 0) return;
  const again = async (access: NodeAccess, signal: AbortSignal): Promise<void> => {
    const first = results.find(({ node }) => node === access.node);
    const { refusal } = await attempt(access, signal, first);
    // A server refuses connections during its start, and may refuse a change until it has rejoined.
    if (refusal !== null && refusal !== first?.refusal) throw new Error(refusal);
  };
  // It watches the nodes until the run ends. No recovery waits for it.
  new StartHooks(
    { place: 'failureDetectors', nodes, run: again, isListening: async () => true },
    live,
    () => ATTEMPT_MS,
  );
}

function factsOf(node: NodeId, { shortened, refusal }: Shortening): readonly Fact[] {
  return [
    ...shortened.map((timeout): Fact => ({ kind: 'timeout-shortened', node, ...timeout })),
    ...(refusal === null
      ? []
      : [{ kind: 'timeouts-kept', node, reason: clip(refusal, REASON_MAX) } as const]),
  ];
}

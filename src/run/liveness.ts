// The second half of a run's question: not "was anything wrong?" but "does it go on?". After the
// main phase the nodes of a random core are left in peace, all others broken for good, and the
// cluster must serve again within a bound. A system that is safe because it stands still is found
// out here. Counterparts: the liveness mode of TigerBeetle's simulator, and of FoundationDB's
// swizzled cores; what a system needs to be obliged to serve it says itself.

import { type LivenessAttempt, subjectsOf } from '../../checkers/liveness.ts';
import type { Random } from '../base/random.ts';
import type { Asks, LinkAsk, NodeAsk } from '../faults/vocabulary/asks.ts';
import type { GeneratedOp, Generator, GeneratorContext, Step } from '../generator/generator.ts';
import { done, pending, perform } from '../generator/step.ts';
import type { Op } from '../history/types.ts';
import type { NodeId } from '../node/types.ts';
import type { Capabilities } from '../runtime/types.ts';

/** A kind of operation that was not asked within this time need not be waited for. */
const RARE_MS = 2_000;

/** What a node outside of the core is like from then on. */
export type Breakage = LivenessAttempt['broken'][NodeId];

export interface Core {
  readonly core: readonly NodeId[];
  readonly broken: Readonly<Record<NodeId, Breakage>>;
}

/** Whether these nodes can be obliged to serve, without the others. */
export type Suffices = (core: readonly NodeId[]) => boolean;

/**
 * Draws a core of which no node can be spared, and what happens to the others. Null where no core
 * could be obliged to serve: too many nodes have lost what they had synced.
 */
export function drawCore(
  nodes: readonly NodeId[],
  undamaged: readonly NodeId[],
  suffices: Suffices,
  capabilities: Capabilities,
  random: Random,
): Core | null {
  if (!suffices(undamaged)) return null;
  const chosen = new Set(random.shuffle(undamaged));
  for (const node of [...chosen].reverse()) {
    if (suffices([...chosen].filter((other) => other !== node))) chosen.delete(node);
  }
  const ways: Breakage[] = [];
  if (capabilities.kill.available) ways.push('down');
  if (capabilities.pause.available) ways.push('paused');
  if (capabilities['cut-links'].available) ways.push('cut off', 'deaf', 'mute');
  const others = ways.length === 0 ? [] : nodes.filter((node) => !chosen.has(node));
  return {
    core: nodes.filter((node) => chosen.has(node)),
    broken: Object.fromEntries(others.map((node) => [node, random.pick(ways)])),
  };
}

/** The desired state of the nodes outside the core. `arePods`: cut nodes also lose the API server. */
export function breakagesOf({ broken }: Core, nodes: readonly NodeId[], arePods = false): Asks {
  const withFate = (fate: Breakage): NodeId[] =>
    Object.keys(broken).filter((node) => broken[node] === fate);
  const stopped = (fate: 'down' | 'paused'): NodeAsk[] =>
    withFate(fate).map((node) => ({ node, status: fate }));
  const cut = (fate: Breakage, direction: 'in' | 'out'): LinkAsk[] =>
    withFate(fate).flatMap((node) =>
      nodes
        .filter((other) => other !== node)
        .map((other) => ({
          ...(direction === 'out' ? { from: node, to: other } : { from: other, to: node }),
          cut: true,
        })),
    );
  const isolated = (['cut off', 'deaf', 'mute'] as const).flatMap(withFate);
  return {
    ...(arePods && { outside: isolated.map((node) => ({ node, reach: 'all-but-probes' })) }),
    nodes: [...stopped('down'), ...stopped('paused')],
    links: [
      ...cut('cut off', 'in'),
      ...cut('cut off', 'out'),
      ...cut('deaf', 'in'),
      ...cut('mute', 'out'),
    ],
  };
}

/**
 * What the clients go on to ask, until an operation of each required kind has succeeded, and each
 * that seems `stuck` (see `subjectsOf`) if it is asked for any more.
 */
export function untilServed(
  generator: Generator,
  required: readonly string[],
  stuck: readonly string[],
): Generator {
  const missing = new Set(required);
  const counts = { stuck, asked: new Set<string>(), subjects: new Map<string, boolean>() };
  return new UntilServed({ generator, missing, ...counts, succeeded: false, start: null });
}

interface Waiting {
  readonly generator: Generator;
  /** Kinds that have not succeeded yet. */
  readonly missing: ReadonlySet<string>;
  /** Kinds that were asked for. */
  readonly asked: ReadonlySet<string>;
  readonly stuck: readonly string[];
  /** What was asked for, and whether it was served. */
  readonly subjects: ReadonlyMap<string, boolean>;
  readonly succeeded: boolean;
  readonly start: number | null;
}

class UntilServed implements Generator {
  private readonly state: Waiting;

  constructor(state: Waiting) {
    this.state = state;
  }

  next(context: GeneratorContext): Step {
    const start = this.state.start ?? context.time;
    if (this.isServed(context.time - start)) return done;
    const step = this.state.generator.next(context);
    switch (step.kind) {
      case 'op':
        return perform(step.op, this.with({ generator: step.rest, start, ...this.after(step.op) }));
      case 'pending':
        return pending(this.with({ generator: step.rest, start }), step.wake);
      case 'done':
        return done;
    }
  }

  private with(parts: Partial<Waiting>): UntilServed {
    return new UntilServed({ ...this.state, ...parts });
  }

  /** What there is to wait for once this was asked for. */
  private after(op: GeneratedOp): Pick<Waiting, 'asked' | 'subjects'> {
    const { stuck, subjects } = this.state;
    const asked = new Set([...this.state.asked, op.f]);
    const open = stuck.length === 0 ? [] : subjectsOf(op).filter((each) => !subjects.has(each));
    if (open.length === 0) return { asked, subjects };
    return {
      asked,
      subjects: new Map([...subjects, ...open.map((each) => [each, false] as const)]),
    };
  }

  private isServed(elapsedNs: number): boolean {
    const { missing, asked, stuck, subjects, succeeded } = this.state;
    const isLate = elapsedNs >= RARE_MS * 1e6;
    const areRare = succeeded && isLate && ![...missing].some((f) => asked.has(f));
    if (missing.size > 0 && !areRare) return false;
    return stuck.every((subject) => subjects.get(subject) ?? isLate);
  }

  update(context: GeneratorContext, event: Op): Generator {
    const generator = this.state.generator.update(context, event);
    if (event.type !== 'ok') return this.with({ generator });
    const missing = new Set([...this.state.missing].filter((f) => f !== event.f));
    const served = this.state.stuck.length === 0 ? [] : subjectsOf(event);
    const subjects = new Map([
      ...this.state.subjects,
      ...served.map((subject) => [subject, true] as const),
    ]);
    return this.with({ generator, missing, subjects, succeeded: true });
  }
}

// Ends a run whose requests or queries have a wrong certificate or login. Once a server has accepted
// them, a refusal may come from a fault, and is an ordinary error.

import type { Links } from '../config/definition.ts';
import type { NodeId } from '../node/types.ts';
import type { AccessProblem } from './tls/access-problem.ts';
import { tlsContextOf } from './tls/context.ts';
import { AccessError } from './tls/guard-access.ts';
import { FailureTimers, RunMaps } from './tls/run-state.ts';

/** How long a new server may take to create its accounts. Checks wait as long for their tables. */
export const STARTING_MS = 15_000;
/** For a refusal that may have a temporary cause. Shorter than the main phase of most runs. */
export const DOUBTFUL_MS = 2_000;
/** For a refusal that may be an application's regular answer. Less than the default time limit. */
export const PERSISTENT_MS = 10_000;

type State = 'accepted' | { pendingId?: string };

const states = new RunMaps<unknown, State>();
const refusals = new FailureTimers();

export class FirstUse {
  readonly #links: Links;
  readonly #subject: unknown;
  readonly #states: Map<unknown, State>;

  /** `subject` identifies an address or a step within the run. */
  constructor(links: Links, subject: unknown) {
    this.#links = links;
    this.#subject = subject;
    this.#states = states.of(links);
  }

  get isAccepted(): boolean {
    return this.#states.get(this.#subject) === 'accepted';
  }

  accept(): void {
    const state = this.#states.get(this.#subject);
    this.#states.set(this.#subject, 'accepted');
    if (state !== 'accepted' && state?.pendingId !== undefined)
      tlsContextOf(this.#links).noteRefusal?.(state.pendingId, null);
  }

  /**
   * Ends the run if the subject was never accepted, and was first refused at least `graceMs` ago.
   * A new server may still be creating its accounts, so a refused login stays pending until
   * `startWithin` has passed, or `defaultStartMs` if the config has none.
   */
  refuse(node: NodeId, problem: AccessProblem, graceMs = 0, defaultStartMs = 0): void {
    const context = tlsContextOf(this.#links);
    const { startingAt: now, isAttached, startWithinMs = defaultStartMs } = context;
    if (now === null) return;
    const state: State = this.#states.get(this.#subject) ?? {};
    if (state === 'accepted') return;
    this.#states.set(this.#subject, state);
    const refusedMs = refusals.elapsedMs(this.#links, this.#subject, now);
    if (refusedMs < graceMs) return;
    const error = new AccessError(node, problem);
    const mayBeStarting = problem.kind === 'login' && !isAttached && refusedMs < startWithinMs;
    if (!mayBeStarting) context.giveUp?.(error);
    else if (state.pendingId === undefined) {
      state.pendingId = `${[...this.#states.keys()].indexOf(this.#subject)} ${error.message}`;
      context.noteRefusal?.(state.pendingId, error);
    }
  }
}

// What the setup and the clients of one run share: captures and sessions.

import type { NodeId } from '../../node/types.ts';
import { type ReadSession, Session } from '../steps/session.ts';
import type { Scope } from '../template.ts';

export const LOGIN_MS_MAX = 30_000;
/** All clients may log in at once, which takes much longer than the first login did alone. */
const LOGIN_SLOWDOWN = 10;
/** Requests use the latest renewals, so a long run can forget the others. */
const ROUNDS_KEPT = 1_000;

export interface User {
  /** `{client}`: 0 for the setup and observations, and from 1 for clients. */
  readonly client: number;
  readonly session: Session | null;
}

export class RunState {
  /** Variables, options and the setup's captures. */
  scope: Scope;
  /**
   * An API may answer a lost login with an empty list instead of an error. So the observer logs in
   * at each replica, again after any sign of a fault, and again before the final observations.
   */
  readonly observer: User;
  readonly #session: ReadSession | null;
  readonly #idle = new Map<NodeId, User[]>();
  readonly #turns = new Map<string, number>();
  readonly #rounds = new Map<string, Map<unknown, Scope>>();
  /** Shared by all sessions. */
  #limits: { timeoutMs: number; readonly signal: AbortSignal };
  #loginMs = 0;
  #users = 0;
  #isFinal = false;

  /** `signal` is that of the setup. */
  constructor(scope: Scope, session: ReadSession | null, signal: AbortSignal) {
    this.scope = scope;
    this.#session = session;
    this.#limits = { timeoutMs: LOGIN_MS_MAX, signal };
    this.observer = this.#newUser();
  }

  /** Called for each operation after the setup. `signal` aborts at the end of the run. */
  start(operationMs: number, signal: AbortSignal): void {
    const { session } = this.observer;
    if (session === null) return;
    if (signal !== this.#limits.signal) {
      this.#loginMs = Math.min(LOGIN_MS_MAX, LOGIN_SLOWDOWN * session.loginMs);
      this.#limits = { timeoutMs: Number.POSITIVE_INFINITY, signal };
      session.limits = this.#limits;
    }
    // Logins must not keep the longer timeout of the rehearsal.
    this.#limits.timeoutMs = Math.min(this.#limits.timeoutMs, Math.max(operationMs, this.#loginMs));
  }

  enterFinalPhase(): void {
    if (!this.#isFinal) this.observer.session?.forget();
    this.#isFinal = true;
  }

  /** A client that replaces another takes over its login, as a user stays logged in after an error. */
  take(home: NodeId): User {
    return this.#idle.get(home)?.pop() ?? this.#newUser();
  }

  release(home: NodeId, user: User): void {
    this.#idle.set(home, [...(this.#idle.get(home) ?? []), user]);
  }

  /** Replicas take turns in a check's observations, so that one that is down does not hide the state. */
  nextTurn(check: string): number {
    const turn = this.#turns.get(check) ?? 0;
    this.#turns.set(check, turn + 1);
    return turn;
  }

  /** Keeps the captures of an acknowledged renewal here, because the history must not hold secrets. */
  beginRound(renewal: string, id: unknown, captures: Scope): void {
    const rounds = this.#rounds.get(renewal) ?? new Map<unknown, Scope>();
    this.#rounds.set(renewal, rounds.set(id, captures));
    if (rounds.size > ROUNDS_KEPT) rounds.delete(rounds.keys().next().value);
  }

  capturesOf(renewal: string, id: unknown): Scope | undefined {
    return this.#rounds.get(renewal)?.get(id);
  }

  #newUser(): User {
    const client = this.#users++;
    const scope = (): Scope => ({ client, ...this.scope });
    return {
      client,
      session: this.#session && new Session(this.#session, scope, this.#limits, client === 0),
    };
  }
}

// A client's dealings with a replicated service: its session and its signs of life, the search for
// the leader, and commands that are repeated under one sequence number until their fate is known,
// so that each takes effect once however many of the attempts arrive (Ongaro's dissertation, 6.3).

import type { ClockTimer } from '../../src/base/clock.ts';
import { extended } from '../../src/base/json.ts';
import type { OpError } from '../../src/history/types.ts';
import type { Body, NodeId } from '../../src/node/types.ts';
import type { MessagingContext } from '../../src/system/system.ts';
import { codeName, Requester } from '../wire/requester.ts';
import { type Attempt, attemptOf } from './attempt.ts';
import { SessionError } from './session-error.ts';

/**
 * How often a command goes to the home node first, which redirects it. Clients that always stay
 * with a leader that answers would never notice a newer one, and so hide what goes wrong while
 * there are two.
 */
const ASK_HOME_FIRST = [1, 4] as const;
/** Signs of life in the time that a session lives without one. */
const SIGNS_PER_SESSION = 3;

const SESSION_UNKNOWN = codeName(SessionError.sessionUnknown, SessionError);

/**
 * `refused`: certainly nothing was done. `queued`: the time was over, and it waits in the queue.
 */
export type Outcome =
  | { readonly kind: 'answer'; readonly body: Body }
  | { readonly kind: 'refused'; readonly error: OpError }
  | { readonly kind: 'unknown'; readonly error: OpError; readonly queued: boolean };

export interface SessionOptions {
  /** The nodes that replicate the service, the home node among them. */
  readonly replicas: readonly NodeId[];
  /** The service's own error codes, by name. */
  readonly errors: Readonly<Record<string, number>>;
  /** Names of the errors that the state machine answers: no other node would give another. */
  readonly final: ReadonlySet<string>;
  /** What a session is opened with. */
  readonly opening?: Readonly<Record<string, number>>;
}

export class SessionClient {
  readonly #context: MessagingContext;
  readonly #options: SessionOptions;
  readonly #requester: Requester;
  #session: number | null = null;
  #sequence = 0;
  /** Where commands go first: the last node known to lead. */
  #leader: string;
  /** The latest place in the log that an answer named, where answers do. */
  #seen = 0;
  #keepAlive: ClockTimer | null = null;
  #closed = false;

  /** Rejects when no node can be reached. */
  static async open(context: MessagingContext, options: SessionOptions): Promise<SessionClient> {
    const requester = await Requester.open(context, { errors: options.errors });
    return new SessionClient(context, options, requester);
  }

  private constructor(context: MessagingContext, options: SessionOptions, requester: Requester) {
    this.#context = context;
    this.#options = options;
    this.#leader = context.home;
    this.#requester = requester;
  }

  /** Milliseconds since the run started. */
  now(): number {
    return this.#requester.now();
  }

  /** When an operation that begins now must be done; milliseconds since the run started. */
  deadline(): number {
    return this.#requester.deadline();
  }

  close(): void {
    this.#closed = true;
    this.#keepAlive?.cancel();
    this.#requester.close();
  }

  /**
   * The same for a command that means something in the session of the command before it alone: to
   * take that back, which is void for good then, as it comes too late if it is still under way.
   */
  async commandInSession(body: Body, deadline: number): Promise<Outcome> {
    const session = this.#session;
    if (session === null) return sessionLost();
    const outcome = await this.command(body, deadline);
    return this.#session === session ? outcome : sessionLost();
  }

  /** Has a command carried out once. One that only waits is asked again until it is granted. */
  async command(body: Body, deadline: number): Promise<Outcome> {
    let certain = true;
    let queued = false;
    let error: OpError = { code: 'timeout', text: 'no answer in time' };
    this.#sequence++;
    if (this.#context.random.chance(...ASK_HOME_FIRST)) this.#leader = this.#context.home;
    for (let turn = 0; this.now() < deadline; turn++) {
      // Opening a session touches nothing else: however that ends, this attempt at the operation
      // did nothing.
      if (this.#session === null) {
        const refusal = await this.#openSession(deadline);
        if (refusal !== null) {
          error = refusal;
          await this.backOff(turn, deadline);
          continue;
        }
      }
      const own = extended(body, { session: this.#session, sequence: this.#sequence });
      const result = await this.attempt(this.#leader, own, deadline);
      if (result.kind === 'answer') {
        if (result.body.type !== 'queued') return result;
        queued = true;
        certain = false;
        continue;
      }
      error = result.error;
      if (result.kind === 'unknown') certain = false;
      if (this.#options.final.has(error.code)) return { kind: 'refused', error };
      if (error.code === SESSION_UNKNOWN) {
        // Under a new session an earlier attempt would not be recognised: that could carry it out
        // twice.
        this.#session = null;
        if (!certain) return { kind: 'unknown', error, queued: false };
      }
      this.#leader = this.#nextAfter(this.#leader, result);
      await this.backOff(turn, deadline);
    }
    return certain ? { kind: 'refused', error } : { kind: 'unknown', error, queued };
  }

  /** A question that changes nothing; the home node is asked first. */
  async ask(question: Body, deadline: number): Promise<Outcome> {
    let node = this.#context.home;
    let error: OpError = { code: 'timeout', text: 'no answer in time' };
    let queued = false;
    for (let turn = 0; this.now() < deadline; turn++) {
      const body = this.#seen === 0 ? question : extended(question, { seen: this.#seen });
      const result = await this.attempt(node, body, deadline);
      if (result.kind === 'answer') {
        if (result.body.type !== 'queued') return result;
        queued = true;
        continue;
      }
      error = result.error;
      if (this.#options.final.has(error.code)) return { kind: 'refused', error };
      node = this.#nextAfter(node, result);
      await this.backOff(turn, deadline);
    }
    return { kind: 'unknown', error, queued };
  }

  async attempt(node: string, body: Body, deadline: number): Promise<Attempt> {
    const attempt = attemptOf(await this.#requester.send(node, body, deadline));
    if (attempt.kind === 'answer') {
      this.#seen = Math.max(this.#seen, Number(attempt.body['place'] ?? 0));
    }
    return attempt;
  }

  backOff(turn: number, deadline: number): Promise<void> {
    return this.#requester.backOff(turn, deadline);
  }

  async #openSession(deadline: number): Promise<OpError | null> {
    const body = { type: 'open_session', ...this.#options.opening };
    const result = await this.attempt(this.#leader, body, deadline);
    if (result.kind === 'answer') {
      const { session, session_ms } = result.body;
      this.#session = Number(session);
      this.#sequence = 1;
      // A session without an end needs no signs of life.
      if (session_ms !== undefined) this.#scheduleSign(Number(session_ms) / SIGNS_PER_SESSION);
      return null;
    }
    this.#leader = this.#nextAfter(this.#leader, result);
    return result.error;
  }

  /**
   * Signs of life go on beside operations, for as long as the client is open and its session known.
   */
  #scheduleSign(everyMs: number): void {
    this.#keepAlive?.cancel();
    this.#keepAlive = this.#context.clock.setTimer(everyMs, () => {
      void this.#giveSign(everyMs);
    });
  }

  async #giveSign(everyMs: number): Promise<void> {
    const session = this.#session;
    if (this.#closed || session === null) return;
    const deadline = this.now() + everyMs;
    const result = await this.attempt(this.#leader, { type: 'keep_alive', session }, deadline);
    if (this.#closed || this.#session !== session) return;
    if (result.kind === 'refused' && result.leader !== null) this.#leader = result.leader;
    this.#scheduleSign(everyMs);
  }

  /** The node that was named as leader, or another one. */
  #nextAfter(node: string, result: Attempt): string {
    const hint = result.kind === 'refused' ? result.leader : null;
    return hint ?? this.#requester.other(node, this.#options.replicas);
  }
}

function sessionLost(): Outcome {
  const error = { code: SESSION_UNKNOWN, text: 'its session is gone' };
  return { kind: 'unknown', error, queued: false };
}

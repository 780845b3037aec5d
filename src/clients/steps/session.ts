// Keeps the login of one client.

import type { SessionDefinition } from '../../config/rules/definition.ts';
import type { ResponseMatch, StepDefinition } from '../../config/steps/definition.ts';
import type { NodeId } from '../../node/types.ts';
import { fillMatch, matches } from '../http/match.ts';
import { fillHeaders } from '../http/request.ts';
import { findMissing, MISSING_VALUE_HINT, missingText } from '../missing-value.ts';
import { asPreparation } from '../preparation.ts';
import type { Scope } from '../template.ts';
import { rootOf } from '../template.ts';
import { Flow, type Logins, stepText } from './flow.ts';
import type { Identity, LocatedPlaceholder, Step, StepInput, StepResult } from './step.ts';

const LOGIN_PAGE = /^[^?]*\/(log|sign)[-_]?in(\.\w+)?\/?([?;]|$)/i;
/** An unexpected answer that is neither a server error nor a rate limit. */
const REJECTION = /^(no-capture|http-(?!429)[234]\d\d)$/;

export interface ReadSession {
  readonly definition: SessionDefinition;
  readonly steps: readonly Step[];
  /** The session's headers that need none of its captures, such as `Host`. */
  readonly loginHeaders: Readonly<Record<string, string>>;
  readonly placeholders: readonly LocatedPlaceholder[];
  readonly renewOn: readonly ResponseMatch[];
}

export class LoginError extends Error {
  readonly result: StepResult & { readonly step: Step };

  constructor(result: LoginError['result']) {
    super(`the login failed at ${stepText(result.step, result)}`);
    this.result = result;
  }
}

/**
 * A login has its own time limit and bypasses faults on the client's connections. If it ended with
 * each operation that timed out, slow password hashing could keep a healthy system overloaded.
 */
export class Session implements Logins {
  /** The time limit of a login, and the signal that ends one. The setup and the run each set theirs. */
  limits: { readonly timeoutMs: number; readonly signal: AbortSignal };
  /** How long the last successful login took. */
  loginMs = 0;
  /** How many of its logins the application has ended. */
  expiries = 0;
  readonly #read: ReadSession;
  readonly #scope: () => Scope;
  /** The steps whose latest attempt with the current login was rejected. */
  readonly #rejected = new Set<Step>();
  readonly #isPerNode: boolean;
  /** By node, or under the empty name if one login serves all nodes. */
  readonly #current = new Map<NodeId, Identity>();
  /** By node, so that a retry does not wait for a login at a replica that hangs. */
  readonly #pending = new Map<NodeId, Promise<Identity>>();

  constructor(
    read: ReadSession,
    scope: () => Scope,
    limits: Session['limits'],
    isPerNode: boolean,
  ) {
    this.#isPerNode = isPerNode;
    this.#read = read;
    this.#scope = scope;
    this.limits = limits;
  }

  async identity(node: NodeId, inspect: StepInput['inspect']): Promise<Identity> {
    const current = this.#current.get(this.#isPerNode ? node : '');
    if (current !== undefined) return current;
    const login =
      this.#pending.get(node) ??
      this.#logIn(node, inspect).finally(() => this.#pending.delete(node));
    this.#pending.set(node, login);
    return await login;
  }

  expiry(identity: Identity, step: Step, { reply }: StepResult): ReturnType<Logins['expiry']> {
    if (reply?.http === undefined) return null;
    const { http, body } = reply;
    const scope = { ...this.#scope(), ...identity.captures };
    const isListed = this.#read.renewOn.some((match) =>
      matches(fillMatch(match, scope), http, body),
    );
    // With `ok: 302`, a redirect to the login page would acknowledge the action.
    const namesTarget = [(step.at.value as StepDefinition).ok]
      .flat()
      .some(
        (match) =>
          typeof match === 'object' && /(log|sign)[-_]?in/i.test(String(match['location'])),
      );
    const isSuspect =
      !http.ok && !namesTarget && LOGIN_PAGE.test(http.headers.get('location') ?? '');
    if (!isListed && !isSuspect) return null;
    this.#expire(identity);
    // A function may have sent other requests, which must not be repeated.
    return isListed && !step.isUserCode ? 'renew' : 'suspected';
  }

  /**
   * A server that lost its sessions may answer in a way that `renewOn` does not list. Without a new
   * login, it would seem never to recover.
   */
  record(identity: Identity, step: Step, { kind, code }: StepResult): void {
    // A script or function does not report the statuses that it got.
    const isRejected = step.isUserCode
      ? kind !== 'ok'
      : kind === 'indeterminate' && REJECTION.test(code);
    if (!isRejected) this.#rejected.delete(step);
    else if (this.#rejected.has(step)) this.#expire(identity);
    else this.#rejected.add(step);
  }

  /** Makes the next step log in again. */
  forget(): void {
    this.#current.clear();
  }

  #expire(identity: Identity): void {
    this.expiries += 1;
    for (const [node, each] of this.#current) if (each === identity) this.#current.delete(node);
  }

  async #logIn(home: NodeId, inspect: StepInput['inspect']): Promise<Identity> {
    const { steps, definition, loginHeaders, placeholders } = this.#read;
    const scope = this.#scope();
    const isCaptured = (name: string): boolean =>
      steps.some(({ captures }) => captures.has(rootOf(name)));
    requireValues(
      placeholders.filter(({ name }) => !isCaptured(name)),
      scope,
    );
    const links = { ...(await inspect(this.limits.signal)), home };
    const flow = new Flow({
      ...this.limits,
      links,
      inspect,
      scope,
      session: null,
      headers: fillHeaders({ headers: loginHeaders }, scope),
      isSecret: () => true,
    });
    const result =
      steps.length === 0 ? null : await asPreparation(links, steps, () => flow.run(steps));
    if (result !== null && result.kind !== 'ok') throw new LoginError(result);
    const { cookies, captures } = flow;
    requireValues(placeholders, { ...scope, ...captures });
    this.#rejected.clear();
    this.loginMs = flow.elapsedMs;
    const identity = {
      cookies,
      captures,
      headers: fillHeaders(definition, { ...scope, ...captures }),
    };
    this.#current.set(this.#isPerNode ? home : '', identity);
    return identity;
  }
}

function requireValues(placeholders: readonly LocatedPlaceholder[], scope: Scope): void {
  const missing = findMissing(placeholders, scope);
  if (missing !== undefined)
    throw missing.at.problem(missingText(missing, scope), MISSING_VALUE_HINT);
}

// Performs steps in order, with their captures, retries and logins. One flow is one action,
// observation, login or setup.

import { basename } from 'node:path';
import { createRealClock } from '../../base/clock.ts';
import { formatDuration } from '../../base/duration.ts';
import { InputError, messageOf } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import type { RequestAttempt } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import { Cookies } from '../http/cookies.ts';
import { outlineOf } from '../http/responses.ts';
import { findMissing, MISSING_VALUE_HINT, missingText } from '../missing-value.ts';
import { rootOf } from '../template.ts';
import { chooseNode } from './instances.ts';
import type { Identity, Step, StepInput, StepResult } from './step.ts';
import { withinLimit } from './time-limit.ts';

/** A client's login, as flows use it. */
export interface Logins {
  /** Logs in if necessary, preferably at `node`. Rejects if that fails. */
  identity(node: NodeId, inspect: StepInput['inspect']): Promise<Identity>;
  /** Ends the login if `result` shows that it has expired. `renew`: the step may be repeated. */
  expiry(identity: Identity, step: Step, result: StepResult): 'renew' | 'suspected' | null;
  /** Takes the final result of each attempt. */
  record(identity: Identity, step: Step, result: StepResult): void;
}

export interface FlowParts extends Pick<StepInput, 'links' | 'inspect' | 'scope' | 'signal'> {
  readonly session: Logins | null;
  /** The time limit of the whole flow. */
  readonly timeoutMs: number;
  /** Whether `signal` aborts at that limit. */
  readonly isTimed?: true;
  /** Starts so many replicas after the client's own. */
  readonly turn?: number;
  /** For the steps that use no session. */
  readonly headers?: Identity['headers'];
  readonly cookies?: Cookies;
  readonly isSecret?: (capture: string) => boolean;
}

export type StepOverrides = Partial<Pick<StepInput, 'scope' | 'mapPath'>>;

export class Flow {
  readonly captures: Record<string, Json> = {};
  /** The cookies of steps that use no session. */
  readonly cookies: Cookies;
  /** The attempts of the steps that were retried. */
  readonly attempts: RequestAttempt[] = [];
  readonly #parts: FlowParts;
  readonly #clock = createRealClock();
  #turn: number;

  constructor(parts: FlowParts) {
    this.#parts = parts;
    this.cookies = parts.cookies ?? new Cookies();
    this.#turn = parts.turn ?? 0;
  }

  get elapsedMs(): number {
    return Math.round(this.#clock.now() / 1e6);
  }

  /** Stops at the first step that does not succeed. `steps` must not be empty. */
  async run(steps: readonly Step[]): Promise<StepResult & { readonly step: Step }> {
    for (let index = 0; ; index++) {
      const step = steps[index] as Step;
      const result = await this.perform(step, {}, steps.length > 1 ? index + 1 : undefined);
      if (result.kind !== 'ok' || index === steps.length - 1) return { step, ...result };
    }
  }

  /** Never rejects. A retry goes to the next replica, as it would through a load balancer. */
  async perform(step: Step, overrides: StepOverrides = {}, number?: number): Promise<StepResult> {
    const { links, timeoutMs, signal } = this.#parts;
    const limitMs = step.timeoutMs ?? (timeoutMs - this.elapsedMs) / (1 + step.retries);
    const attempts: RequestAttempt[] = [];
    let overall: StepResult | null = null;
    for (; ; this.#turn++) {
      const node = chooseNode(step.nodes, links, this.#turn);
      const startMs = this.elapsedMs;
      const result = await this.#attempt(step, node, overrides, limitMs);
      attempts.push({
        node,
        startMs,
        endMs: this.elapsedMs,
        result: result.text,
        ...(number && { step: number }),
      });
      // A later refusal says nothing about an earlier attempt.
      if (overall?.kind !== 'indeterminate' || result.kind === 'ok' || result.kind === overall.kind)
        overall = result;
      const isOpen =
        overall.kind === 'indeterminate' || (overall.kind === 'unsent' && (number ?? 1) > 1);
      if (!isOpen || result.hint !== undefined || attempts.length > step.retries || signal.aborted)
        break;
    }
    if (attempts.length > 1) this.attempts.push(...attempts);
    return overall;
  }

  async #attempt(
    step: Step,
    node: NodeId,
    overrides: StepOverrides,
    limitMs: number,
  ): Promise<StepResult> {
    const { links, inspect, scope } = this.#parts;
    const session = step.usesSession ? this.#parts.session : null;
    let isLoggedIn = false;
    const work = async (signal: AbortSignal, mayRenew: boolean): Promise<StepResult> => {
      const identity = (await session?.identity(node, inspect)) ?? {
        cookies: this.cookies,
        headers: this.#parts.headers ?? {},
        captures: {},
      };
      signal.throwIfAborted();
      isLoggedIn = true;
      const values = { ...scope, ...identity.captures, ...this.captures, ...overrides.scope };
      const missing = findMissing(step.placeholders, values);
      if (missing !== undefined) {
        // A response may lack a field only during a fault. The other values never change.
        const code = Object.hasOwn(scope, rootOf(missing.name)) ? 'no-value' : 'no-capture';
        return {
          kind: 'unsent',
          code,
          text: missingText(missing, values),
          hint: MISSING_VALUE_HINT,
        };
      }
      const result = await step.perform({
        links: links.nodes.includes(node) ? links : await inspect(signal),
        node,
        inspect,
        identity,
        signal,
        mapPath: overrides.mapPath,
        scope: values,
      });
      const expiry = session?.expiry(identity, step, result) ?? null;
      if (expiry === 'renew' && mayRenew) return await work(signal, false);
      if (expiry === null || result.kind !== 'ok') {
        const captured = await this.#capture(
          step,
          result,
          identity.cookies.named(step.cookieJar),
          signal,
        );
        session?.record(identity, step, captured);
        return captured;
      }
      return {
        ...result,
        kind: 'indeterminate',
        text: `${result.text}: the client is not logged in`,
      };
    };
    const guarded = (signal: AbortSignal): Promise<StepResult> =>
      work(signal, true).catch(resultOfError);
    const { signal, isTimed } = this.#parts;
    // A plain request ends as soon as the flow's signal aborts, and a second signal is expensive.
    const isPlain =
      isTimed &&
      step.isRequest &&
      session === null &&
      step.timeoutMs === null &&
      step.retries === 0;
    const ended = await (isPlain
      ? guarded(signal)
      : withinLimit(this.#clock, limitMs, signal, guarded));
    const result =
      ended === null || (isPlain && signal.aborted)
        ? timedOut(isLoggedIn ? 'it' : 'the login', limitMs)
        : ended;
    return isLoggedIn ? result : { ...result, kind: 'unsent', code: 'client-login' };
  }

  /** A refusal is searched too, because `notIfFailed` looks for its id. */
  async #capture(
    step: Step,
    result: StepResult,
    cookies: Cookies,
    signal: AbortSignal,
  ): Promise<StepResult> {
    const { links, isSecret = looksSecret } = this.#parts;
    const { kind, reply } = result;
    if (reply === undefined || kind === 'indeterminate') return result;
    let missing: StepResult | null = null;
    for (const [name, { select, label, needsBody }] of step.captures) {
      const [value = null] = await select(reply, cookies);
      // A late reply must not replace the captures of a later attempt.
      signal.throwIfAborted();
      if (value !== null && value !== '') {
        this.captures[name] = value;
        if (isSecret(name)) for (const text of textsIn(value)) links.conceal?.(text);
      } else if (needsBody && reply.http?.cut) {
        missing ??= { kind: 'indeterminate', code: 'no-reply', text: 'the response was cut off' };
      } else {
        const text = `${result.text}: the capture ${name} (${label}) matches nothing${needsBody ? ` in ${outlineOf(reply.body)}` : ''}`;
        missing ??= {
          kind: 'indeterminate',
          code: 'no-capture',
          text,
          hint: 'correct the capture, or the request',
        };
      }
    }
    return kind === 'ok' ? (missing ?? result) : result;
  }
}

/** Outside the session and the setup, a capture is a secret if its name says so. */
export function looksSecret(name: string): boolean {
  return /token|secret|password|[cx]srf|jwt|session|auth(?!or\b)|api-?_?key/i.test(name);
}

/** `POST /login (ordeal.yaml:7:9): status 401`. The history must not depend on the directory. */
export function stepText({ label, at }: Step, { text }: StepResult): string {
  return `${label} (${basename(at.place)}): ${text}`;
}

function timedOut(subject: string, limitMs: number): StepResult {
  const limit = formatDuration(Math.max(10, Math.round(limitMs / 10) * 10));
  return { kind: 'indeterminate', code: 'timeout', text: `${subject} took longer than ${limit}` };
}

function textsIn(value: Json): readonly string[] {
  return typeof value === 'object' ? Object.values(value ?? {}).flatMap(textsIn) : [String(value)];
}

function resultOfError(error: unknown): StepResult {
  // `fetch` keeps the reason in `cause`.
  const text = messageOf(error instanceof TypeError ? (error.cause ?? error) : error);
  if (!(error instanceof InputError)) return { kind: 'indeterminate', code: 'no-reply', text };
  return {
    kind: 'indeterminate',
    code: 'invalid-step',
    text,
    hint: error.hint ?? 'correct the step',
  };
}

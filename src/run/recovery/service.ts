// Follows the operations that begin after some moment, to decide whether the system serves: each
// kind of operation, each replica of an application, and each node of a cluster.

import { NOT_OFFERED, type Workload } from '../../../workloads/workload.ts';
import { formatMoment } from '../../base/duration.ts';
import { clip } from '../../base/text.ts';
import {
  isDenied,
  isExpectedError,
  isUnavailable,
  REFUSED_MIDWAY,
} from '../../history/expected-error.ts';
import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import type { NodeExit } from '../../runtime/types.ts';

/**
 * A subject that Ordeal cannot request itself is no longer awaited once it has been idle so long.
 * The workload may never use it again, which must not look like a failed recovery.
 */
const IDLE_NS = 5e9;
/** A dead application still rejects invalid input, so only a series of refusals shows that it works. */
const REFUSALS_MIN = 20;
/** Among refusals, fewer errors than this may be bad luck. */
const ERRORS_MIN = 5;
/** A node that keeps finding locks held, or comparisons false, has evaluated those requests. */
const NODE_REFUSALS_MIN = 5;
/**
 * Must be at least `REFUSALS_MIN`, so that such a series fits. This many refusals in a row also
 * show that a scarce resource is used up.
 */
const FAILURES_KEPT = 40;

/** What must work. */
export interface ServiceNeeds {
  readonly operations: Workload['operations'];
  /** Matches the operations of which one must succeed in any case. */
  readonly isWrite: (op: Op) => boolean;
  readonly writeName: string;
  /** Each of these kinds must succeed. */
  readonly mandatory: readonly string[];
  /** What to do if a mandatory kind keeps being refused. */
  readonly remedyFor?: ((f: string) => string) | undefined;
  /** The mandatory kinds that are known to use up their resource even without faults. */
  readonly scarce?: readonly string[] | undefined;
  /** The mandatory kinds that may keep being refused, as they were before the first fault. */
  readonly spent?: readonly string[];
  /** These kinds must not keep failing. */
  readonly optional: readonly string[];
  /** `replicasMin` of these must not keep failing. The others may be standbys. */
  readonly replicas: readonly NodeId[];
  readonly replicasMin: number;
  /** How many replicas were seen to serve before the first fault. */
  readonly replicasProven: number;
  readonly homeOf: (op: Op) => NodeId | undefined;
  /** Whether a series of regular refusals, such as "sold out", is as good as a success. */
  readonly acceptsRefusals: boolean;
  readonly nodes?: readonly NodeNeed[] | undefined;
}

/** Operations on one node of a cluster, which must not keep failing. */
export interface NodeNeed {
  readonly node: NodeId;
  readonly name: string;
  /** Whether to wait for a first such operation. */
  readonly isAwaited: boolean;
  /** Whether the round passes without it, once it is idle or the time is up. */
  readonly isOptional: boolean;
  /** False, for example, once the node has left the cluster. */
  readonly applies: () => boolean;
  readonly matches: (invocation: Op) => boolean;
  /** Whether an error is as good as a success, as a follower's refusal is. */
  readonly accepts: (error: Op) => boolean;
  /** Whether an error certainly is not that of a healthy node. */
  readonly isOutage: (error: Op) => boolean;
}

/** Why a system has not recovered. */
export interface Obstacle {
  readonly kind: 'not-recovered' | 'stalled' | 'crash-loop';
  /** A clause, such as `no order succeeded`. */
  readonly text: string;
  /** Whether this can only be the system's failure. */
  readonly isCertain: boolean;
  readonly ops: readonly number[];
  readonly exit?: NodeExit;
  /** Whether more time cannot remove it. */
  readonly isPermanent?: boolean;
  /** Set if this node fails, while the others may work. */
  readonly node?: NodeId;
  /** See `Stall.explainedBy`. */
  readonly explainedBy?: string;
  /** See `Stall.unobserved`. */
  readonly unobserved?: string;
  /** Whether the system refused every request, without an error. */
  readonly isRefusal?: boolean;
  /** Whether the system serves, and only the pod of `node` is not ready. */
  readonly isUnreadyPod?: boolean;
}

interface Subject {
  readonly role: 'mandatory' | 'optional' | 'replica' | 'node';
  readonly need?: NodeNeed;
  readonly name: string;
  readonly matches: (invocation: Op) => boolean;
  servedAt: number | null;
  triedAt: number;
  /** The latest operations that did not succeed, oldest first. */
  readonly failures: Failure[];
}

interface Failure {
  readonly kind: 'refused' | 'denied' | 'error';
  readonly invocation: Op;
  readonly completion: Op;
}

export class Service {
  readonly #needs: ServiceNeeds;
  readonly #subjects: readonly Subject[];
  readonly #from: number;
  readonly #open = new Map<Op['process'], Op>();

  constructor(needs: ServiceNeeds, from: number) {
    const { mandatory, optional, replicas, isWrite, homeOf } = needs;
    const subject = (role: Subject['role'], name: string, matches: Subject['matches']): Subject => {
      const triedAt = role === 'replica' ? from : Number.NEGATIVE_INFINITY;
      return { role, name, matches, triedAt, servedAt: null, failures: [] };
    };
    this.#needs = needs;
    this.#from = from;
    this.#subjects = [
      ...(mandatory.length === 0 ? [subject('mandatory', needs.writeName, isWrite)] : []),
      ...mandatory.map((f) => subject('mandatory', f, (op) => op.f === f)),
      ...optional.map((f) => subject('optional', f, (op) => op.f === f)),
      ...replicas.map((node) =>
        subject('replica', `request to ${node}`, (op) => isWrite(op) && homeOf(op) === node),
      ),
      ...(needs.nodes ?? []).map((need) => ({
        ...subject('node', need.name, need.matches),
        ...(need.isAwaited && { triedAt: from }),
        need,
      })),
    ];
  }

  /** Returns the invocation, if `op` completes an operation that counts. */
  op(op: Op): Op | undefined {
    const invocation = this.#open.get(op.process);
    if (op.type === 'invoke') this.#open.set(op.process, op);
    if (op.type === 'invoke' || invocation === undefined) return undefined;
    this.#open.delete(op.process);
    for (const subject of this.#subjects) {
      if (subject.servedAt === null && subject.matches(invocation))
        this.#note(subject, invocation, op);
    }
    return invocation;
  }

  #note(subject: Subject, invocation: Op, completion: Op): void {
    const { role, failures, need } = subject;
    if (need !== undefined && completion.error?.code === NOT_OFFERED) return;
    subject.triedAt = completion.time;
    const isServed = completion.type === 'ok' && !(role === 'replica' && wasRetried(completion));
    if (isServed || need?.accepts(completion)) {
      subject.servedAt = completion.time;
      return;
    }
    const isRefused = isRegularRefusal(completion, this.#needs.operations);
    const kind = isRefused ? 'refused' : isDenied(completion) ? 'denied' : 'error';
    if (failures.push({ kind, invocation, completion }) > FAILURES_KEPT) failures.shift();
    const series = failures.length - 1 - failures.findLastIndex((each) => each.kind !== 'refused');
    const isEnough = series >= (role === 'optional' ? 1 : need ? NODE_REFUSALS_MIN : REFUSALS_MIN);
    if (isEnough && this.#acceptsRefusals(subject)) subject.servedAt = completion.time;
  }

  #acceptsRefusals({ role, name }: Subject): boolean {
    const { acceptsRefusals, spent = [] } = this.#needs;
    return acceptsRefusals || role !== 'mandatory' || spent.includes(name);
  }

  get #servingReplicas(): number {
    return this.#subjects.filter(({ role, servedAt }) => role === 'replica' && servedAt !== null)
      .length;
  }

  /** When the last subject came back, in nanoseconds. One that never failed was back at once. */
  get servedAt(): number {
    const times = this.#subjects.map(({ role, failures, servedAt }) =>
      role === 'mandatory' || failures.some(({ kind }) => kind === 'error') ? (servedAt ?? 0) : 0,
    );
    return Math.max(...times);
  }

  /** The names of the subjects that are still awaited. */
  missing(now: number): readonly string[] {
    return this.#missing(now).map(({ name }) => name);
  }

  /** The first subject that is still awaited, preferably one with an error, as a clause. */
  describe(now: number): string | undefined {
    const missing = this.#missing(now);
    const subject = missing.find(({ failures }) => failures.length > 0) ?? missing[0];
    if (subject === undefined) return undefined;
    const { name, failures } = subject;
    const last = failures.findLast(({ kind }) => kind !== 'refused') ?? failures.at(-1);
    return `no ${name} has succeeded${last ? `; the last error: ${errorOf(last.completion)}` : ''}`;
  }

  /** Whether only scarce kinds are awaited, and keep being refused. Waiting cannot help then. */
  isSoldOut(now: number): boolean {
    const { scarce = [] } = this.#needs;
    const missing = scarce.length === 0 ? [] : this.#missing(now);
    const isRefused = ({ name, failures }: Subject): boolean =>
      scarce.includes(name) &&
      failures.filter(({ kind }) => kind === 'refused').length === FAILURES_KEPT;
    return missing.length > 0 && missing.every(isRefused);
  }

  #missing(now: number): readonly Subject[] {
    return this.#subjects.filter((subject) => {
      const { role, servedAt, triedAt, need, failures } = subject;
      if (servedAt !== null || need?.applies() === false) return false;
      // At a low rate, a failing node may get no request for a long time.
      if (need?.isOptional === false && failures.at(-1)?.kind === 'error') return true;
      if (role === 'replica' && this.#servingReplicas >= this.#needs.replicasMin) return false;
      return role === 'mandatory' || now - triedAt < IDLE_NS || this.#oldestOpen(subject) !== null;
    });
  }

  #oldestOpen({ matches }: Subject): Op | null {
    return [...this.#open.values()].find(matches) ?? null;
  }

  /** Called at the deadline. Only responses after `since` show that the system is still failing. */
  obstacle(now: number, since: number): Obstacle | null {
    const all = this.#missing(now).flatMap((subject) => this.#obstacleOf(subject, since) ?? []);
    return all.find(({ isCertain }) => isCertain) ?? all[0] ?? null;
  }

  #obstacleOf(subject: Subject, since: number): Obstacle | null {
    const { role, name, failures, need } = subject;
    if (need?.isOptional) return null;
    const mayBeStandby = role === 'replica' && this.#servingReplicas >= this.#needs.replicasProven;
    const obstacle = (isCertain: boolean, text: string, ops: readonly Op[]): Obstacle => ({
      kind: 'not-recovered',
      text,
      isCertain: isCertain && !mayBeStandby,
      ops: ops.map(({ index }) => index),
      ...(need && { node: need.node }),
    });
    const late = failures.filter(({ completion }) => completion.time >= since);
    const errors = late.filter(({ kind }) => kind === 'error');
    const shown = errors.at(-1) ?? late.findLast(({ kind }) => kind === 'denied') ?? late.at(-1);
    if (shown !== undefined) {
      const { kind, invocation, completion } = shown;
      if (kind === 'refused' && this.#acceptsRefusals(subject)) return null;
      // The round for each node can begin after some of its requests have succeeded.
      const when = need ? ` after ${formatMoment(this.#from)}` : '';
      const what =
        kind === 'error'
          ? `no ${name} succeeded${when}; the last error`
          : `every ${name} was refused, so it was no longer tested`;
      const isCertain =
        errors.length >= Math.min(ERRORS_MIN, late.length) && (need?.isOutage(completion) ?? true);
      const { remedyFor } = this.#needs;
      const remedy = kind === 'refused' && remedyFor ? `; ${remedyFor(name)}` : '';
      const text = `${what}: ${errorOf(completion)}${remedy}`;
      return {
        ...obstacle(isCertain, text, [invocation, completion]),
        isRefusal: kind !== 'error',
      };
    }
    const open = this.#oldestOpen(subject);
    if (open !== null && open.time < since)
      return obstacle(true, `no ${name} was answered`, [open]);
    if (role !== 'mandatory' && !(need && failures.length > 0)) return null;
    return obstacle(
      false,
      `too few ${need ? `requests were sent to ${need.node}` : `${name} requests were sent`}; raise --rate or --concurrency`,
      [],
    );
  }
}

/** An answer that a working system gives, such as "sold out" or an aborted transaction. */
export function isRegularRefusal(op: Op, operations: Workload['operations']): boolean {
  if (op.error?.code === REFUSED_MIDWAY) return !isDenied(op);
  if (op.type !== 'fail' || isDenied(op)) return false;
  // The code `refused` stands for a status that the config lists in `fail`.
  if (op.error?.code !== 'refused' && isUnavailable(op)) return false;
  return isExpectedError(op, operations[op.f]?.refused !== undefined);
}

/** A retry goes to another replica, so its success says nothing about the first. */
export function wasRetried({ notes }: Op): boolean {
  return notes?.attempts !== undefined;
}

/** For a retried request, that of its first attempt. */
export function errorOf({ error, type, notes }: Op): string {
  return clip((notes?.attempts?.[0]?.result ?? error?.text)?.trim() || error?.code || type, 200);
}

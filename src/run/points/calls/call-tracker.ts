// Attributes each call to the action, background job or start that makes it. Actions run one at a
// time, so this needs no tracing headers.

import { PREPARE, READ_FOOTPRINT } from '../../../../checkers/footprints/reading.ts';
import { OBSERVE, OBSERVE_FINAL, OBSERVE_PROGRESS } from '../../../../checkers/rules/rule.ts';
import { pointOf } from '../../../../nemeses/index.ts';
import { objectIn } from '../../../base/json.ts';
import type { CallName, Point } from '../../../faults/vocabulary/point.ts';
import type { Op } from '../../../history/types.ts';
import type { NodeId } from '../../../node/types.ts';
import type { SeenPoint } from '../../../results/explored.ts';
import { type CallReply, CLIENT, type HeldCall } from '../../../runtime/abilities/points.ts';
import type { Injection, PointSession } from '../session.ts';
import { Background } from './background.ts';
import { Boundaries, type Boundary } from './boundaries.ts';
import { callKey } from './call-names.ts';
import { IdlePolls } from './idle-polls.ts';
import { OpaqueCalls } from './opaque-calls.ts';
import { type Origin, Strand, type Traced } from './strand.ts';
import { commitPhaseOf } from './two-phase.ts';

const OBSERVATIONS: readonly string[] = [OBSERVE, OBSERVE_FINAL, OBSERVE_PROGRESS];
/** Once the cluster is ready, a service has finished its start after a pause this long. */
const STARTED_NS = 1e9;

export interface TrackedCall {
  readonly name: CallName;
  readonly path: readonly CallName[];
  readonly strand: Strand;
  readonly traced: Traced;
  readonly boundary: Boundary;
  /** It may find no work to do. */
  readonly isPoll: boolean;
  /** It kept finding no work while the system was idle, whether or not it begins a job. */
  readonly isEmptyPoll: boolean;
  /** Returns whether it has found no work. */
  finish(reply: CallReply | null): boolean;
}

interface OpenAction {
  readonly strand: Strand;
  readonly process: Op['process'];
  readonly request: string;
  /** The services that it has reached. */
  readonly callers: Set<NodeId>;
}

export class CallTracker {
  readonly background: Background;
  readonly idlePolls = new IdlePolls();
  readonly opaque: OpaqueCalls;
  action: OpenAction | null = null;
  /** Whether any action has been invoked. Before that, the setup runs. */
  hasActed = false;
  /** When a call other than an empty poll last began or ended. */
  activeAt = 0;
  /** While set, the workload's reads count as observations. */
  isReadingBack = false;
  /** While false, the known background calls stay as they are. */
  learnsJobs = true;
  readonly #session: PointSession;
  readonly #open = new Map<Op['process'], 'observation' | 'action'>();
  /** The services that any action has reached. */
  readonly #serving = new Set<NodeId>([CLIENT]);
  /** The calls that services make for observations, or for reads that `isReadingBack` repeats. */
  readonly #observed = new Set<string>();
  /** Null once a service has started. */
  readonly #starts = new Map<NodeId, Strand | null>();
  /** The latest restart of each service, and the fault that preceded it. */
  readonly #restarts = new Map<NodeId, { strand: Strand; fault: Injection | undefined }>();
  readonly #startCalls: ReadonlySet<string>;
  /** By connection. Null after `BEGIN`, until the first statement. */
  readonly #transactions = new Map<string, Strand | null>();
  readonly #lastUsers = new Map<string, Strand | null>();
  readonly #origins = new Map<string, Origin>();
  readonly #boundaries = new Boundaries();
  #lastOrigin: Origin = {};

  constructor(session: PointSession) {
    this.#session = session;
    const [planned] = (session.spec.plan ?? []).flatMap((fault) => pointOf(fault)?.jobs ?? []);
    this.background = new Background(session.spec.exploration?.learned ?? planned);
    this.opaque = new OpaqueCalls(session);
    this.#startCalls = startOnlyCalls(session.spec.exploration?.points ?? []);
    session.onDown.push((service) => {
      const isFirst = session.stage === 'start' || this.#starts.get(service)?.phase === 'start';
      const strand = new Strand(isFirst ? 'start' : 'restart');
      this.#starts.set(service, strand);
      if (!isFirst) this.#restarts.set(service, { strand, fault: session.trial[0] });
    });
  }

  op({ type, process, f, key, value }: Op): void {
    if (process === 'nemesis') return;
    if (type !== 'invoke') {
      this.#open.delete(process);
      if (this.action?.process === process) this.action = null;
      return;
    }
    // Unlike an action of the same name, these have a key.
    const isOfFootprint = (f === PREPARE || f === READ_FOOTPRINT) && key != null;
    const isObservation = this.isReadingBack || isOfFootprint || OBSERVATIONS.includes(f);
    this.#open.set(process, isObservation ? 'observation' : 'action');
    if (isObservation) return;
    const { id, ...values } = objectIn(value);
    const request = String(id);
    const origin = { action: f, ...(id !== undefined && { values }) };
    this.hasActed = true;
    this.#origins.set(request, origin);
    this.#lastOrigin = origin;
    if (this.#open.size === 1) {
      const strand = new Strand('action', origin);
      this.action = { strand, process, request, callers: new Set([CLIENT]) };
    }
    this.action?.strand.noteRequests([request]);
  }

  /** Whether a restarted service has yet to make its first call. */
  isSilent(service: NodeId): boolean {
    return this.#starts.get(service)?.activeAt === null;
  }

  /** Null for the calls of the setup, logins, observations and concurrent actions. */
  track(call: HeldCall, decoded: CallName): TrackedCall | null {
    const now = this.#session.clock.now();
    const requests = this.#known(call.requestIds);
    const request = requests.length === 1 ? requests[0] : undefined;
    const connection = `${call.from} ${call.connection}`;
    const boundary = this.#boundaries.place(call, connection);
    const owner = this.#ownerOf(call, decoded, request, connection);
    const isHead =
      owner === 'background' &&
      !isSession(call) &&
      this.background.begins(call, decoded, request, now);
    const strand =
      owner !== 'background'
        ? owner
        : isHead || isSession(call)
          ? new Strand('background')
          : this.background.jobOf(call, request);
    this.#noteUse(call, connection, strand);
    if (strand === null) return null;
    if (this.#transactions.has(connection)) strand.transactional.add(callKey(decoded));
    else strand.transactional.delete(callKey(decoded));
    if (strand.phase === 'background' && !isSession(call)) {
      this.#learn(call, decoded, isHead);
      if (call.role !== 'commit' && call.protocol !== 'opaque' && strand.fault === null)
        strand.rewind(decoded);
    }
    const name = call.protocol === 'opaque' ? this.opaque.nameOf(decoded, strand) : decoded;
    return { ...this.#append(call, name, strand, isHead), boundary };
  }

  #ownerOf(
    call: HeldCall,
    name: CallName,
    request: string | undefined,
    connection: string,
  ): Strand | 'background' | null {
    const { action } = this;
    const { from, role, protocol } = call;
    if (this.#isPreparing(call, name)) return null;
    const isReached = action?.callers.has(from) === true;
    if (this.#isOfObservation(name)) return null;
    const start = this.#startOf(call, name, isReached) ?? this.#lateStartOf(name);
    if (start !== null) return start;
    if (role === 'delivery') return 'background';
    // Without autocommit, a transaction has no `BEGIN`.
    const ends = role === 'commit' || role === 'rollback';
    const user = (ends ? this.#lastUsers : this.#transactions).get(connection);
    if (user?.phase === 'background') return request === undefined ? user : 'background';
    // An action that has timed out may still be in its transaction.
    if (action !== null && user?.phase === 'action' && user !== action.strand && !ends) return null;
    // A job begins before it knows any request.
    const isLikeHead = isReached && request === action?.request && this.background.isHead(name);
    const isOwn = user === action?.strand || isLikeHead || protocol === 'opaque';
    const isOthers = request !== undefined && request !== action?.request;
    const isClaimed =
      this.background.claims(name, this.#session.clock.now()) ||
      (isOthers && this.background.isKnown(name));
    if (isClaimed && !(action !== null && isOwn)) return 'background';
    if (this.#open.size === 0) return 'background';
    const isServing = this.#serving.has(from) || !this.hasActed;
    const mayObserve = action?.strand.origin.values === undefined && !isSession(call) && !ends;
    if (isServing && mayObserve && this.#session.trial.length === 0)
      this.#observed.add(callKey(name));
    if (this.#open.size === 1 && action !== null) return isReached ? action.strand : 'background';
    if (isReached) action?.strand.record({ ...name, reply: 'ok', isConcurrent: true });
    return isServing ? null : 'background';
  }

  #isPreparing({ from, to, role }: HeldCall, name: CallName): boolean {
    // Clients try to log in while a service is still recovering.
    const isRecovering = this.#starts.get(from)?.phase === 'restart';
    if (isRecovering || role === 'delivery' || this.background.isKnown(name)) return false;
    const reached = [...this.#session.preparations].find((services) => services.has(from));
    reached?.add(to);
    return reached !== undefined;
  }

  /** An observation may be the first request that a restarted service answers. */
  #isOfObservation(name: CallName): boolean {
    if (this.action !== null || this.#open.size === 0 || this.background.isKnown(name))
      return false;
    return this.#restarts.has(name.from) && this.#observed.has(callKey(name));
  }

  /** A service has started when it serves, polls, or falls silent. */
  #startOf(call: HeldCall, name: CallName, isReached: boolean): Strand | null {
    const { stage, clock } = this.#session;
    const { from } = call;
    const isFirst = stage === 'start' || (stage === 'rehearsal' && this.#open.size === 0);
    if (!this.#starts.has(from))
      this.#starts.set(from, isFirst && from !== CLIENT ? new Strand('start') : null);
    const strand = this.#starts.get(from) ?? null;
    if (strand === null && isReached) this.#session.forbidExit(from);
    if (strand === null || stage === 'start') return this.background.isHead(name) ? null : strand;
    const hasPaused = clock.now() - (strand.activeAt ?? clock.now()) > STARTED_NS;
    const isOver = strand.phase === 'start' && strand.activeAt !== null;
    const isWorking = isReached || call.role === 'delivery' || this.background.isHead(name);
    const isLooping = call.role !== 'commit' && strand.has(name);
    if (!isWorking && !hasPaused && !isOver && !isLooping) return strand;
    this.#starts.set(from, null);
    if (isWorking) this.#session.forbidExit(from);
    return null;
  }

  /** A restarted service may already serve while it still creates its indexes. */
  #lateStartOf(name: CallName): Strand | null {
    const restart = this.#restarts.get(name.from);
    if (restart?.fault === undefined || restart.fault !== this.#session.trial[0]) return null;
    return this.#startCalls.has(callKey(name)) ? restart.strand : null;
  }

  #noteUse(call: HeldCall, connection: string, strand: Strand | null): void {
    const { role, to } = call;
    const phase = commitPhaseOf(call);
    // A prepared transaction no longer belongs to its connection.
    const ends =
      role === 'commit' || role === 'rollback' || phase === 'prepare' || phase === 'finish';
    if (role === 'begin') this.#transactions.set(connection, null);
    else if (ends) this.#transactions.delete(connection);
    else if (role !== 'session') {
      this.#lastUsers.set(connection, strand);
      if (this.#transactions.has(connection)) this.#transactions.set(connection, strand);
    }
    if (strand === null || strand !== this.action?.strand) return;
    this.action.callers.add(to);
    this.#serving.add(to);
  }

  /** After a fault, an action's calls may outlast it, so they teach nothing. */
  #learn({ role, protocol }: HeldCall, name: CallName, isHead: boolean): void {
    const { trial, table, injections } = this.#session;
    if (trial.length > 0 || role === 'commit' || role === 'rollback') return;
    if (protocol === 'opaque' || !this.learnsJobs) return;
    if (!this.background.isKnown(name)) {
      const key = callKey(name);
      const contains = (phase: string) => (point: Point) =>
        point.kind === 'calls' &&
        point.phase === phase &&
        [point.call, ...point.path].some((each) => callKey(each) === key);
      // An action's call can even outlast the trial. If it counted as the start of a job, the later
      // calls of that action would too, and its points would not be reached again.
      const isOfAction = contains('action');
      if (injections.length > 0 && table?.seen.some(({ point }) => isOfAction(point))) return;
      table?.forget(isOfAction, 1);
      if (isHead) table?.forget(contains('start'));
    }
    this.background.learn(name, isHead);
  }

  #append(
    call: HeldCall,
    name: CallName,
    strand: Strand,
    isHead: boolean,
  ): Omit<TrackedCall, 'boundary'> {
    // A login must not give every later request of the action a second path.
    if (call.from === CLIENT && call.protocol.startsWith('http')) strand.rewind();
    const path = strand.pathTo(call);
    const complete = isSession(call) ? null : strand.extend(name, call.connection);
    const traced: Traced = {
      ...name,
      reply: 'none',
      ...(call.role === 'delivery' && { isDelivery: true }),
    };
    strand.record(traced);
    this.#noteActivity(call, strand, call.requestIds, !isHead && path.length > 0);
    const finish = (reply: CallReply | null): boolean => {
      complete?.();
      if (reply === null) return false;
      if (call.hasReply) traced.reply = reply.status;
      const isEmpty = reply.status === 'empty';
      const hasRequests = this.#known([...call.requestIds, ...reply.requestIds]).length > 0;
      if (strand.phase === 'background' && isEmpty && !hasRequests) this.idlePolls.noteEmpty(name);
      const now = this.#session.clock.now();
      const isIdle = isHead && this.background.notePoll(name, isEmpty, hasRequests, now);
      const isAfterIdle = !isHead && path.length === 0 && call.role !== 'write';
      if (isIdle) strand.rewind();
      this.#noteActivity(call, strand, reply.requestIds, !isIdle && !isAfterIdle);
      if (isHead && !isIdle) this.background.begin(name, [...strand.requests]);
      return isIdle || (isEmpty && strand.phase === 'restart');
    };
    const isPoll = isHead || strand.phase === 'restart';
    const isEmptyPoll = strand.phase === 'background' && this.idlePolls.has(name);
    return { name, path, strand, traced, finish, isPoll, isEmptyPoll };
  }

  #noteActivity(call: HeldCall, strand: Strand, ids: readonly string[], isWork: boolean): void {
    const now = this.#session.clock.now();
    strand.activeAt = now;
    if (isWork) this.activeAt = now;
    if (strand.phase !== 'background') return;
    strand.noteRequests(this.#known(ids));
    const [request = ''] = strand.requests;
    strand.origin = this.#origins.get(request) ?? this.#lastOrigin;
    if (isWork) this.background.resume(call.from, strand);
  }

  #known(ids: readonly string[]): readonly string[] {
    return [...new Set(ids)].filter((id) => this.#origins.has(id));
  }
}

/** The calls that, without a fault, only the first start makes. */
function startOnlyCalls(points: readonly SeenPoint[]): ReadonlySet<string> {
  const keysOf = (isStart: boolean): readonly string[] =>
    points.flatMap(({ point, cause }) =>
      point.kind === 'calls' && cause === undefined && (point.phase === 'start') === isStart
        ? callKey(point.call)
        : [],
    );
  const later = new Set(keysOf(false));
  return new Set(keysOf(true).filter((key) => !later.has(key)));
}

/** Such calls depend on the state of a connection pool, so they are not part of any path. */
export function isSession({ role }: HeldCall): boolean {
  return role === 'session' || role === 'begin';
}

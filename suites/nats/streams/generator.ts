// Generates the life of each stream: it is created, deleted and created again, while clients publish
// and read. It is then kept or deleted for good, because further deletions would erase the evidence.
// For the same reason, each attempt to delete messages directly follows a scan that read them.

import { type Drawn, evolve, type Generator, type Op, type Random } from 'ordeal/generator';
import { type Message, NOT_FOUND } from './types.ts';

export const ACTIVE_STREAMS = 3;
/** NATS may refuse to create streams while a node is down, so this one stays to accept writes. */
const PERMANENT = 's0';
/** Short enough for a node to miss both a deletion and a creation during one fault. */
const LIFETIME_MS = { minimum: 1_000, spread: 4_000 };
/** Each kept stream is a Raft group, so lifetimes grow by their initial length per so many streams. */
const STREAMS_PER_SLOWDOWN = 20;
/** Without a pause, failed creations, scans and deletions would displace all other operations. */
const RETRY_NS = 300e6;

interface Stream {
  readonly name: string;
  /** That of the latest create request. */
  readonly incarnation: number;
  readonly isOpen: boolean;
  /** The newest message that was acknowledged or read since the last acknowledged deletion. */
  readonly newest: Message | null;
  /** The sequence number that the scan in progress must reach. */
  readonly scanTo: number;
  readonly creations: number;
  readonly next: 'create' | 'scan' | 'delete' | 'retire';
  /** Infinite while a creation, scan or deletion is in progress, and for the permanent stream. */
  readonly dueNs: number;
  readonly lifetimeNs: number;
}

interface State {
  readonly streams: readonly Stream[];
  readonly named: number;
  /** The next unique incarnation or element. */
  readonly fresh: number;
}

/** Adds the name of each stream that it uses to `names`. */
export function streamOperations(random: Random, names: Set<string>): Generator {
  const streams = Array.from({ length: ACTIVE_STREAMS + 1 }, (_, index) => newStream(index));
  return evolve<State>({
    random,
    start: { streams, named: ACTIVE_STREAMS, fresh: 1 },
    draw(draws, state, { time }) {
      const due = state.streams.find(({ dueNs }) => dueNs <= time);
      return due === undefined ? use(draws, state) : change(draws, state, due);
    },
    after(state, event) {
      const stream = state.streams.find(({ name }) => name === event.key);
      if (stream === undefined || event.type === 'invoke') return state;
      return updated(state, stream, changesAfter(stream, event));
    },
    onInvoke: ({ key }) => names.add(key as string),
  });
}

function newStream(number: number): Stream {
  return {
    name: `s${number}`,
    incarnation: 0,
    isOpen: false,
    newest: null,
    scanTo: 0,
    creations: 0,
    next: 'create',
    dueNs: 0,
    lifetimeNs: 0,
  };
}

function use(random: Random, state: State): Drawn<State> {
  const open = state.streams.filter(({ isOpen }) => isOpen);
  const stream = random.pick(open.length > 0 ? open : state.streams);
  const { name: key, incarnation, newest } = stream;
  const lastSequence = newest?.incarnation === incarnation ? newest.sequence : 0;
  if (stream.isOpen && random.chance(1, 3))
    return { op: { f: 'read', key, value: 1 + random.int(lastSequence + 1) }, state };
  return {
    op: { f: 'publish', key, value: { incarnation, element: state.fresh } },
    state: { ...state, fresh: state.fresh + 1 },
  };
}

function change(random: Random, state: State, due: Stream): Drawn<State> {
  const { next, newest } = due;
  const mayRetire = due.creations >= 2 && next !== 'delete';
  const isRetired = next === 'retire' || (mayRetire && (!due.isOpen || random.chance(3, 4)));
  if (!isRetired && next === 'scan' && newest !== null)
    return {
      op: { f: 'scan', key: due.name, value: newest.incarnation },
      state: updated(state, due, { dueNs: Infinity, scanTo: newest.sequence }),
    };
  if (!isRetired && next !== 'create')
    return { op: { f: 'delete', key: due.name }, state: updated(state, due, { dueNs: Infinity }) };
  const named = state.named + (isRetired ? 1 : 0);
  const lifetimeMs = LIFETIME_MS.minimum + random.int(LIFETIME_MS.spread);
  const stream = {
    ...(isRetired ? newStream(named) : due),
    incarnation: state.fresh,
    dueNs: Infinity,
    lifetimeNs: lifetimeMs * 1e6 * Math.ceil(named / STREAMS_PER_SLOWDOWN),
  };
  return {
    op: { f: 'create', key: stream.name, value: stream.incarnation },
    state: { ...updated(state, due, stream), named, fresh: state.fresh + 1 },
  };
}

function changesAfter(stream: Stream, { f, type, value, error, time }: Op): Partial<Stream> {
  if (f === 'publish' || f === 'read')
    return type === 'ok' && value ? { newest: newer(value as Message, stream.newest) } : {};
  const gone = { isOpen: false, next: 'create', dueNs: time } as const;
  if (f === 'delete' && type === 'ok') return { ...gone, newest: null };
  if (f === 'delete' && error?.code === NOT_FOUND) return gone;
  if (f === 'scan' && type === 'ok') {
    // A delete request would account for a stream that was lost.
    if (value === null) return gone;
    const reached = (value as readonly Message[]).at(-1)?.sequence ?? 0;
    // Only the audit can distinguish a stale scan from the loss of the newest messages.
    return { next: reached < stream.scanTo ? 'retire' : 'delete', dueNs: time };
  }
  if (f === 'create' && type === 'fail') return { dueNs: time + RETRY_NS };
  // The stream may exist, and must be deleted before the next creation.
  if (type !== 'ok') return { next: 'scan', dueNs: time + RETRY_NS };
  const creations = stream.creations + 1;
  const dueNs = stream.name === PERMANENT ? Infinity : time + stream.lifetimeNs;
  return { isOpen: true, creations, next: 'scan', dueNs };
}

function newer(a: Message, b: Message | null): Message {
  return b === null || (a.incarnation - b.incarnation || a.sequence - b.sequence) > 0 ? a : b;
}

function updated(state: State, stream: Stream, changes: Partial<Stream>): State {
  const streams = state.streams.map((each) => (each === stream ? { ...each, ...changes } : each));
  return { ...state, streams };
}

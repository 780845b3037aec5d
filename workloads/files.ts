// Clients create, fill, read, rename and delete files in small directories, and are told where each
// record went. Which name stands for which file is judged apart from what the files hold. No
// counterpart in Jepsen.

import { filesChecker } from '../checkers/files.ts';
import { linearizable } from '../checkers/linearizable/checker.ts';
import { directory } from '../checkers/linearizable/models/directory.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { Random } from '../src/base/random.ts';
import { evolve } from '../src/generator/evolve.ts';
import type { OpTemplate } from '../src/generator/template.ts';
import { isRefusal } from '../src/history/refusal.ts';
import type { Op } from '../src/history/types.ts';
import type { OperationsOf } from './client-types.ts';
import { type Errand, finalErrands } from './final-reads.ts';
import { drawPlace } from './load-shape.ts';
import type { Workload, WorkloadOptions } from './workload.ts';

/** Of each directory. */
const NAMES = ['a', 'b', 'c', 'd'];
/** Of 100 operations that do not read. */
const CREATES = 20;
const RENAMES = 8;
const DELETES = 8;
const READS = 25;
/** Of 100 names so many are drawn blindly, for there to be refusals. */
const BLIND = 10;

/** Of each file: one alone may find the one copy that is whole. */
const FINAL_READS = 3;

const refused = 'there is no such file';

interface Slot {
  readonly key: string;
  readonly given: number;
  /** Names that stand for a file, as far as answers have told. */
  readonly taken: readonly string[];
}

interface State {
  readonly slots: readonly Slot[];
  readonly named: number;
}

export const files: Workload = {
  name: 'files',
  summary: 'creates, appends, reads, renames and deletes of files in small directories',
  promise: 'a name refers to one file at a time, and appended records last as long as the file',
  operations: {
    create: {
      summary: 'creates an empty file in a directory',
      key: true,
      takes: '`{name, file}`: `file` is a permanent id that survives renames',
      gives: null,
      refused: 'the name is taken',
    },
    append: {
      summary: 'appends a record to a file',
      key: true,
      takes: '`{name, record}`',
      gives: '`{file, offset}`: the file’s id and the record’s offset',
      refused,
    },
    read: {
      summary: 'reads a file',
      key: true,
      takes: '`{name}`',
      gives: '`{file, records}`: each record as `[offset, record]`',
      idempotent: true,
      refused,
    },
    rename: {
      summary: 'renames a file within its directory',
      key: true,
      takes: '`{name, to}`',
      gives: null,
      refused: 'there is no such file, or the new name is taken',
    },
    delete: { summary: 'deletes a file', key: true, takes: '`{name}`', gives: null, refused },
  } satisfies OperationsOf<'files'>,
  create: (options) => {
    const touched = new Set<string>();
    return {
      generator: operationsOnFiles(options, touched),
      final: () => {
        const names = [...touched].flatMap((key) => NAMES.map((name) => readOnce(key, name)));
        return finalErrands(Array.from({ length: FINAL_READS }, () => names).flat());
      },
      checkers: [filesChecker, linearizable({ model: directory() }), statsChecker],
      required: ['create', 'append', 'read'],
    };
  },
};

function operationsOnFiles(options: WorkloadOptions, touched: Set<string>) {
  const { random, keys, operationsPerKeyMax, shape } = options;
  const fresh = (number: number): Slot => ({ key: `k${number}`, given: 0, taken: [] });
  return evolve<State>({
    random,
    start: { slots: Array.from({ length: keys }, (_, at) => fresh(at + 1)), named: keys },
    draw: (draws, { slots, named }) => {
      const at = drawPlace(draws, slots.length, shape?.keySkew ?? 1);
      const slot = slots[at] as Slot;
      const given = slot.given + 1;
      const isOver = given >= operationsPerKeyMax;
      return {
        op: drawOperation(draws, { ...slot, given }, shape?.readPercent ?? READS),
        state: {
          slots: slots.with(at, isOver ? fresh(named + 1) : { ...slot, given }),
          named: isOver ? named + 1 : named,
        },
      };
    },
    after: (state, op) => {
      const slots = state.slots.map((slot) => (slot.key === op.key ? slotAfter(slot, op) : slot));
      return { ...state, slots };
    },
    onInvoke: ({ key = '' }) => touched.add(key),
  });
}

function drawOperation(random: Random, { key, given, taken }: Slot, reads: number): OpTemplate {
  const free = NAMES.filter((name) => !taken.includes(name));
  const isBlind = random.int(100) < BLIND;
  const name = random.pick(isBlind || taken.length === 0 ? NAMES : taken);
  const unused = random.pick(free.length === 0 ? NAMES : free);
  const create = { f: 'create', key, value: { name: unused, file: given } };
  if (taken.length === 0 && !isBlind) return create;
  if (random.int(100) < reads) return { f: 'read', key, value: { name } };
  const drawn = random.int(100);
  if (drawn < CREATES && free.length > 0) return create;
  if (drawn < CREATES + DELETES) return { f: 'delete', key, value: { name } };
  if (drawn < CREATES + DELETES + RENAMES) {
    return { f: 'rename', key, value: { name, to: random.pick(NAMES) } };
  }
  return { f: 'append', key, value: { name, record: given } };
}

/** A refusal tells of a name as well: that it is taken, or that it is not. */
function slotAfter(slot: Slot, { type, f, value, error }: Op): Slot {
  const { name, to = name } = (value ?? {}) as { readonly name?: string; readonly to?: string };
  // One of a new name may be about either.
  const isTold = type === 'ok' || (f !== 'rename' && isRefusal(type, error));
  if (to === undefined || !isTold) return slot;
  const others = slot.taken.filter((other) => other !== name && other !== to);
  return { ...slot, taken: f === 'create' || f === 'rename' ? [...others, to] : others };
}

/** Until it is read, or certainly not there. */
function readOnce(key: string, name: string): Errand {
  const errand: Errand = {
    op: { f: 'read', key, value: { name } },
    after: ({ type, error }) => (type === 'ok' || isRefusal(type, error) ? null : errand),
  };
  return errand;
}

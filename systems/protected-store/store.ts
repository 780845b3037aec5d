// The protected store: a register per lock that takes writes with a fencing token, and refuses one
// that is older than what it has seen. It asks the lock service nothing, so whatever the service,
// its clients and their clocks do, a write under an older token never overwrites one under a newer
// (Kleppmann, "How to do distributed locking", 2016).
//
//   write (token 7, 1) x → ok; write (8, 1) y → ok; write (7, 2) z → refused
//
// Under one token writes are numbered by its holder, so that a message that comes a second time
// does nothing.

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Message, NodeEnv, NodeProgram } from '../../src/node/types.ts';
import type { SystemOption } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';
import { Disk } from '../wire/disk.ts';
import { Journal } from '../wire/journal.ts';
import { Replies } from '../wire/replies.ts';

/** The codes of its own errors; definite: nothing was written. */
export const StoreError = {
  /** It has seen a newer token. */
  staleToken: 1006,
} as const;

const FILE = 'protected.journal';
/** The journal is compacted when it has grown to so many records per key, and `storeRecords`. */
const RECORDS_PER_KEY_MAX = 4;

/** What of the store can be set; every system that has one has these options. */
export const STORE_OPTIONS: readonly SystemOption[] = [
  {
    name: 'storeRecords',
    summary: 'records between compactions of the protected store’s journal',
    default: 1_000,
    minimum: 1,
    drawn: { minimum: 1, maximum: 100 },
  },
];

export type Cell = {
  readonly key: string;
  readonly token: number;
  readonly sequence: number;
  readonly value: Json;
};

/** What the store is, for invariants. */
export interface ProtectedStoreState {
  readonly cells: ReadonlyMap<string, Cell>;
}

export class ProtectedStore implements NodeProgram {
  readonly #replies: Replies;
  readonly #disk: Disk;
  readonly #journal: Journal<Cell>;
  /** Planted bug `no-fencing`: tokens are not looked at. */
  readonly #noFencing: boolean;
  readonly #recordsMin: number;
  readonly #cells = new Map<string, Cell>();
  #records = 0;

  constructor(env: NodeEnv) {
    this.#replies = new Replies(env);
    this.#disk = new Disk(env);
    this.#journal = new Journal(env.storage, FILE);
    this.#recordsMin = numbersOf(STORE_OPTIONS, env.options)('storeRecords');
    this.#noFencing = env.bugs.has('no-fencing');
  }

  /** Throws `CorruptRecordError` where what was synced is damaged. */
  start(): void {
    const { records, torn } = this.#journal.load();
    for (const cell of records) this.#cells.set(cell.key, cell);
    this.#records = records.length;
    if (torn) this.#compact();
  }

  inspect(): ProtectedStoreState {
    return { cells: this.#cells };
  }

  receive(message: Message): void {
    const { type, in_reply_to } = message.body;
    if (in_reply_to !== undefined) return;
    switch (type) {
      case 'protected_write':
        this.#write(message);
        break;
      case 'protected_read':
        this.#read(message);
        break;
      case 'status':
        this.#replies.reply(message, { type: 'status_ok', role: 'store', cells: this.#cells.size });
        break;
      default:
        this.#replies.error(message, MaelstromError.notSupported, 'unknown request type');
    }
  }

  #write(message: Message): void {
    const { key, token, sequence, value } = message.body;
    if (typeof key !== 'string' || typeof token !== 'number' || typeof sequence !== 'number') {
      this.#replies.error(
        message,
        MaelstromError.malformedRequest,
        'key, token and sequence are needed',
      );
      return;
    }
    const last = this.#cells.get(key);
    const cell: Cell = { key, token, sequence, value: value ?? null };
    const isRepeated = last !== undefined && last.token === token && last.sequence === sequence;
    if (!isRepeated) {
      if (last !== undefined && !this.#noFencing && isOlder(cell, last)) {
        this.#replies.error(
          message,
          StoreError.staleToken,
          `token ${token} is older than ${last.token}`,
        );
        return;
      }
      this.#cells.set(key, cell);
      this.#journal.append([cell]);
      this.#records++;
      if (this.#records > this.#recordsMin + RECORDS_PER_KEY_MAX * this.#cells.size)
        this.#compact();
    }
    this.#disk.afterSync(() => this.#replies.reply(message, { type: 'protected_write_ok' }));
  }

  /** What is read must not be forgotten by a crash either. */
  #read(message: Message): void {
    const cell = this.#cells.get(String(message.body['key']));
    const { value, token } = cell ?? { value: null, token: null };
    this.#disk.afterSync(() =>
      this.#replies.reply(message, { type: 'protected_read_ok', value, token }),
    );
  }

  #compact(): void {
    this.#journal.rewrite([...this.#cells.values()]);
    this.#records = this.#cells.size;
  }
}

function isOlder(a: Cell, b: Cell): boolean {
  return a.token === b.token ? a.sequence < b.sequence : a.token < b.token;
}

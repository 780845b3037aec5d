// Who read which key from whom, and who wrote which keys, as columns that grow transaction by
// transaction.

import { int32Column } from '../elle/large-columns.ts';
import type { MicroOpColumns } from '../elle/micro-ops.ts';

export interface ReadsAndWrites {
  /**
   * Reads of what another transaction left. Those of transaction t are numbered readStart[t] up to
   * readStart[t + 1], in its order.
   */
  readonly readStart: Int32Array;
  readonly readKey: Int32Array;
  /** Who wrote what was read, or INITIAL. */
  readonly readWriter: Int32Array;
  /** 1 where the transaction had written the key itself before it read it. */
  readonly readAfterOwn: Uint8Array;
  /** The keys that transaction t wrote, each once: writeStart[t] up to writeStart[t + 1]. */
  readonly writeStart: Int32Array;
  readonly writeKey: Int32Array;
}

export class ReadsAndWritesBuilder {
  readonly #columns: ReadsAndWrites;
  #reads = 0;
  #writes = 0;

  constructor(mops: MicroOpColumns, transactions: number) {
    // Memory of exactly the size: whatever is allocated makes the collector go through the history.
    const reads = mops.count - mops.writeCount;
    this.#columns = {
      readStart: int32Column(transactions + 1),
      readKey: int32Column(reads),
      readWriter: int32Column(reads),
      readAfterOwn: new Uint8Array(reads),
      writeStart: int32Column(transactions + 1),
      writeKey: int32Column(mops.writeCount),
    };
  }

  addRead(key: number, writer: number, isAfterOwn: boolean): void {
    const { readKey, readWriter, readAfterOwn } = this.#columns;
    readKey[this.#reads] = key;
    readWriter[this.#reads] = writer;
    readAfterOwn[this.#reads] = isAfterOwn ? 1 : 0;
    this.#reads += 1;
  }

  addWrite(key: number): void {
    this.#columns.writeKey[this.#writes] = key;
    this.#writes += 1;
  }

  /** What is added from here on is of the next transaction. */
  end(txn: number): void {
    this.#columns.readStart[txn + 1] = this.#reads;
    this.#columns.writeStart[txn + 1] = this.#writes;
  }

  build(): ReadsAndWrites {
    const { readKey, readWriter, readAfterOwn, writeKey } = this.#columns;
    return {
      ...this.#columns,
      readKey: readKey.subarray(0, this.#reads),
      readWriter: readWriter.subarray(0, this.#reads),
      readAfterOwn: readAfterOwn.subarray(0, this.#reads),
      writeKey: writeKey.subarray(0, this.#writes),
    };
  }
}

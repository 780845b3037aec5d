// ZooKeeper's wire protocol, as far as znodes are created, read and written: a session that repeats
// nothing by itself. Every message is a length and so many bytes; answers come in the order of the
// requests, so that no number is needed to tell which is whose.

import { connect, type Socket } from 'node:net';
import type { Links } from 'ordeal';

type Address = ReturnType<Links['address']>;

const OPERATIONS = { create: 1, getData: 4, setData: 5, getChildren: 8, sync: 9 } as const;

/** The server's word for why it did nothing. */
const REFUSALS: Readonly<Record<number, string>> = {
  '-101': 'no-node',
  '-103': 'bad-version',
  '-110': 'node-exists',
};

/** Nothing was done, and nothing will be. */
export class Refusal extends Error {
  readonly code: string;

  constructor(code: string) {
    super(`ZooKeeper: ${code}`);
    this.code = code;
  }
}

/** What a znode holds, and how often it was written. */
export interface Znode {
  readonly data: string;
  readonly version: number;
}

const ANY_VERSION = -1;
const SESSION_TIMEOUT_MS = 20_000;

/** Everybody may do everything: permissions, scheme and name of one entry. */
const OPEN_TO_ALL = [int(1), int(31), text('world'), text('anyone')];

export class Session {
  readonly #socket: Socket;
  readonly #begun: Promise<void>;
  /** Who waits for an answer, in the order in which they asked. */
  readonly #waiting: ((answer: Buffer | Error) => void)[] = [];
  #received = Buffer.alloc(0);

  constructor({ host, port }: Address) {
    this.#socket = connect(port, host);
    this.#socket.on('data', (bytes: Buffer) => this.#receive(bytes));
    this.#socket.on('error', () => undefined);
    this.#socket.on('close', () => {
      for (const answer of this.#waiting.splice(0)) answer(new Error('the connection is closed'));
    });
    this.#begun = this.#begin();
    this.#begun.catch(() => undefined);
  }

  /** Whether it is of no use any more. */
  get isOver(): boolean {
    return this.#socket.destroyed;
  }

  async create(path: string, data: string): Promise<void> {
    await this.#ask('create', text(path), text(data), ...OPEN_TO_ALL, int(0));
  }

  /** Writes a znode, which is made where there is none. */
  async put(path: string, data: string): Promise<void> {
    try {
      await this.create(path, data);
    } catch (error) {
      throwUnless('node-exists', error);
      await this.set(path, data);
    }
  }

  /** Also creates the parent if it is missing. */
  async addChild(parent: string, name: string): Promise<void> {
    try {
      await this.create(`${parent}/${name}`, '');
    } catch (error) {
      throwUnless('no-node', error);
      await this.put(parent, '');
      await this.create(`${parent}/${name}`, '');
    }
  }

  /** Empty if the znode does not exist. */
  async children(path: string): Promise<string[]> {
    try {
      const answer = await this.#ask('getChildren', text(path), Buffer.alloc(1));
      let end = 4;
      return Array.from({ length: answer.readInt32BE(0) }, () => {
        const start = end + 4;
        end = start + answer.readInt32BE(end);
        return answer.toString('utf8', start, end);
      });
    } catch (error) {
      throwUnless('no-node', error);
      return [];
    }
  }

  /** Null where there is no such znode. */
  async find(path: string): Promise<Znode | null> {
    try {
      const answer = await this.#ask('getData', text(path), Buffer.alloc(1));
      const end = 4 + answer.readInt32BE(0);
      // Behind two transaction ids and two times.
      return { data: answer.toString('utf8', 4, end), version: answer.readInt32BE(end + 32) };
    } catch (error) {
      throwUnless('no-node', error);
      return null;
    }
  }

  async set(path: string, data: string, version = ANY_VERSION): Promise<void> {
    await this.#ask('setData', text(path), text(data), int(version));
  }

  /** Until the node has what the leader had when it was asked. */
  async sync(path: string): Promise<void> {
    await this.#ask('sync', text(path));
  }

  close(): void {
    this.#socket.destroy();
  }

  /** A node that does not serve closes the connection, and nothing else was sent over it. */
  async #begin(): Promise<void> {
    const none = Buffer.alloc(8);
    const password = [int(16), Buffer.alloc(16)];
    try {
      await this.#exchange(int(0), none, int(SESSION_TIMEOUT_MS), none, ...password);
    } catch {
      throw new Refusal('not-serving');
    }
  }

  async #ask(operation: keyof typeof OPERATIONS, ...fields: readonly Buffer[]): Promise<Buffer> {
    await this.#begun;
    const answer = await this.#exchange(int(1), int(OPERATIONS[operation]), ...fields);
    // Behind the number of the request, and the last transaction that the node knows.
    const error = answer.readInt32BE(12);
    if (error === 0) return answer.subarray(16);
    const refusal = REFUSALS[error];
    throw refusal === undefined ? new Error(`ZooKeeper: error ${error}`) : new Refusal(refusal);
  }

  #exchange(...fields: readonly Buffer[]): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      this.#waiting.push((answer) => (answer instanceof Error ? reject(answer) : resolve(answer)));
      this.#socket.write(sized(Buffer.concat(fields)), (error) => error && reject(error));
    });
  }

  #receive(bytes: Buffer): void {
    this.#received = Buffer.concat([this.#received, bytes]);
    while (this.#received.length >= 4) {
      const end = 4 + this.#received.readInt32BE(0);
      if (this.#received.length < end) return;
      this.#waiting.shift()?.(this.#received.subarray(4, end));
      this.#received = this.#received.subarray(end);
    }
  }
}

function throwUnless(code: string, error: unknown): void {
  if (!(error instanceof Refusal) || error.code !== code) throw error;
}

function int(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

function text(value: string): Buffer {
  return sized(Buffer.from(value));
}

function sized(bytes: Buffer): Buffer {
  return Buffer.concat([int(bytes.length), bytes]);
}

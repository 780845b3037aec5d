// The part of ZooKeeper's wire protocol that creates, reads and writes znodes. The npm drivers either
// need a native build or lack TLS. A session never reconnects or retries. Each message starts with its
// length, and replies arrive in the order of the requests.

import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { Links, NodeId } from 'ordeal';

const OPERATIONS = { create: 1, getData: 4, setData: 5, getChildren: 8, sync: 9 } as const;
/** The request id and the operation of a login. */
const AUTH = [int(-4), int(100)];

/** The error codes that prove that a request had no effect. */
const REFUSALS: Readonly<Record<number, string>> = {
  '-101': 'no-node',
  '-102': 'no-auth',
  '-103': 'bad-version',
  '-110': 'node-exists',
  '-115': 'auth-failed',
  '-124': 'auth-required',
};

/** The request had no effect, and never will. */
export class Refusal extends Error {
  readonly code: string;

  constructor(code: string, options?: ErrorOptions) {
    super(`ZooKeeper: ${code}`, options);
    this.code = code;
  }
}

/** The version counts the writes to a znode. */
export interface Znode {
  readonly data: string;
  readonly version: number;
}

const ANY_VERSION = -1;
const SESSION_TIMEOUT_MS = 20_000;

/** Each ACL has one entry: its permissions, scheme and name. */
const OPEN_TO_ALL = [int(1), int(31), text('world'), text('anyone')];
const OPEN_TO_CREATOR = [int(1), int(31), text('auth'), text('')];

export function openSocket(links: Links, node: NodeId = links.home): Socket {
  const { host, port } = links.address('zookeeper', node);
  return links.tls ? connectTls({ host, port, ...links.tls(node) }) : connect(port, host);
}

export class Session {
  readonly #socket: Socket;
  readonly #acl: readonly Buffer[];
  readonly #begun: Promise<void>;
  /** The callbacks of unanswered requests, the oldest first. */
  readonly #waiting: ((answer: Buffer | Error) => void)[] = [];
  #received = Buffer.alloc(0);

  /** With a `user` in the options, the session logs in, and only that user can access its znodes. */
  constructor(socket: Socket, { user, password = '' }: Links['options']) {
    const rejectAll = (error: Error): void => {
      for (const answer of this.#waiting.splice(0)) answer(error);
    };
    this.#socket = socket;
    this.#acl = user === undefined ? OPEN_TO_ALL : OPEN_TO_CREATOR;
    socket.on('data', (bytes: Buffer) => this.#receive(bytes));
    socket.on('error', rejectAll);
    socket.on('close', () => rejectAll(new Error('the connection is closed')));
    this.#begun = this.#begin(user === undefined ? null : `${user}:${password}`);
    this.#begun.catch(() => this.close());
  }

  get isOver(): boolean {
    return this.#socket.destroyed;
  }

  async create(path: string, data: string, { isEphemeral = false } = {}): Promise<void> {
    await this.#ask('create', text(path), text(data), ...this.#acl, int(isEphemeral ? 1 : 0));
  }

  /** Writes a znode, and creates it if necessary. */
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

  /** Null if the znode does not exist. */
  async find(path: string): Promise<Znode | null> {
    try {
      const answer = await this.#ask('getData', text(path), Buffer.alloc(1));
      // The length of null data is -1.
      const end = 4 + Math.max(0, answer.readInt32BE(0));
      // The version follows two transaction ids and two times.
      return { data: answer.toString('utf8', 4, end), version: answer.readInt32BE(end + 32) };
    } catch (error) {
      throwUnless('no-node', error);
      return null;
    }
  }

  async set(path: string, data: string, version = ANY_VERSION): Promise<void> {
    await this.#ask('setData', text(path), text(data), int(version));
  }

  /** Waits until the node has caught up with its leader. */
  async sync(path: string): Promise<void> {
    await this.#ask('sync', text(path));
  }

  close(): void {
    this.#socket.destroy();
  }

  /** A node that does not serve closes the connection, before any operation was sent. */
  async #begin(digest: string | null): Promise<void> {
    const none = Buffer.alloc(8);
    const password = [int(16), Buffer.alloc(16)];
    try {
      await this.#exchange(int(0), none, int(SESSION_TIMEOUT_MS), none, ...password);
      if (digest !== null) await this.#request(...AUTH, int(0), text('digest'), text(digest));
    } catch (cause) {
      throw cause instanceof Refusal ? cause : new Refusal('not-serving', { cause });
    }
  }

  async #ask(operation: keyof typeof OPERATIONS, ...fields: readonly Buffer[]): Promise<Buffer> {
    await this.#begun;
    return this.#request(int(1), int(OPERATIONS[operation]), ...fields);
  }

  async #request(...fields: readonly Buffer[]): Promise<Buffer> {
    const answer = await this.#exchange(...fields);
    // The error code follows the request id and the node's last transaction id.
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

export function throwUnless(code: string, error: unknown): void {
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

// A client of file-store: it asks the replicas of the metadata where a file is, and chunk servers
// for what is in it (GFS, section 2.3).

import type { Json, JsonObject } from '../../src/base/json.ts';
import type { OpError } from '../../src/history/types.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Body, NodeId } from '../../src/node/types.ts';
import type { Client, ClientContext, Completion, Invocation } from '../../src/system/system.ts';
import { type Attempt, attemptOf } from '../replicated/attempt.ts';
import { codeName, Requester } from '../wire/requester.ts';
import type { Records } from './copies.ts';
import { FileError } from './file-error.ts';
import type { Location } from './metadata.ts';
import { settingsOf } from './settings.ts';

/** To try again would change nothing. */
const FINAL: ReadonlySet<string> = new Set([
  codeName(MaelstromError.preconditionFailed),
  codeName(FileError.fileFull, FileError),
]);
const TIMEOUT: OpError = { code: 'timeout', text: 'no answer in time' };

interface Found {
  readonly file: Json;
  readonly chunks: readonly Location[];
}

export async function openFileClient(context: ClientContext): Promise<Client> {
  const requester = await Requester.open(context, { errors: FileError });
  return new FileClient(context, requester);
}

class FileClient implements Client {
  readonly #context: ClientContext;
  readonly #requester: Requester;
  readonly #chunkRecords: number;
  /** The last node that was known to lead. */
  #leader: NodeId;

  constructor(context: ClientContext, requester: Requester) {
    this.#context = context;
    this.#requester = requester;
    this.#chunkRecords = settingsOf(context.options, context.nodes.length).chunkRecords;
    this.#leader = context.home;
  }

  async invoke({ f, key = '', value = null }: Invocation): Promise<Completion> {
    const { name, to, file = null, record = null } = value as JsonObject;
    const path = `${key}/${name}`;
    const deadline = this.#requester.deadline();
    if (f === 'append') return this.#append(path, record, deadline);
    if (f === 'read') return this.#read(path, deadline);
    const body = { type: f, path, file, to: `${key}/${to}` };
    const outcome = await this.#ask(body, deadline, false);
    if (outcome.kind === 'answer') return { type: 'ok', value };
    return { type: outcome.kind === 'refused' ? 'fail' : 'info', error: outcome.error };
  }

  close(): void {
    this.#requester.close();
  }

  /** Again until all holders have it: a record may be there more than once (section 3.3). */
  async #append(path: string, record: Json, deadline: number): Promise<Completion> {
    let error = TIMEOUT;
    /** A chunk that may have it by now: then no other file may get it. */
    let unsure: number | null = null;
    /** A chunk into which nothing more fits. */
    let full: number | null = null;
    for (let turn = 0; this.#requester.now() < deadline; turn++) {
      const found = await this.#locate(path, deadline);
      if ('code' in found) {
        error = found;
        break;
      }
      const { file, chunks } = found;
      if (unsure !== null && !chunks.some(({ chunk }) => chunk === unsure)) break;
      const last: Location | undefined = chunks.at(-1);
      if (last === undefined || last.chunk === full) {
        const body = { type: 'extend', path, last: last?.chunk ?? null };
        const extended = await this.#ask(body, deadline, true);
        if (extended.kind === 'answer') continue;
        error = extended.error;
        break;
      }
      const [primary] = last.holders;
      if (primary !== undefined) {
        const body = { type: 'append', chunk: last.chunk, version: last.version, record };
        const attempt = attemptOf(await this.#requester.send(primary, body, deadline));
        if (attempt.kind === 'answer') {
          const { at } = attempt.body;
          if (typeof at === 'number') {
            const offset = (chunks.length - 1) * this.#chunkRecords + at;
            return { type: 'ok', value: { file, offset } };
          }
          full = last.chunk;
          continue;
        }
        error = attempt.error;
        if (attempt.kind === 'unknown') unsure = last.chunk;
      }
      await this.#requester.backOff(turn, deadline);
    }
    return { type: unsure !== null ? 'info' : 'fail', error };
  }

  async #read(path: string, deadline: number): Promise<Completion> {
    let error = TIMEOUT;
    for (let turn = 0; this.#requester.now() < deadline; turn++) {
      const found = await this.#locate(path, deadline);
      if ('code' in found) return { type: 'fail', error: found };
      const { file, chunks } = found;
      const parts = await Promise.all(chunks.map((chunk) => this.#fetch(chunk, deadline)));
      const records = parts.flatMap((part, place) =>
        (part ?? []).map(([at, record]) => [place * this.#chunkRecords + at, record] as const),
      );
      if (!parts.includes(null)) return { type: 'ok', value: { file, records } };
      error = { code: 'unavailable', text: 'a chunk cannot be read' };
      await this.#requester.backOff(turn, deadline);
    }
    return { type: 'fail', error };
  }

  /** From any of its holders; null where the one that was asked gives nothing. */
  async #fetch({ chunk, version, holders }: Location, deadline: number): Promise<Records | null> {
    if (holders.length === 0) return [];
    const holder = this.#context.random.pick(holders);
    const sent = await this.#requester.send(holder, { type: 'fetch', chunk, version }, deadline);
    return sent.kind === 'answer' ? (sent.body['records'] as unknown as Records) : null;
  }

  async #locate(path: string, deadline: number): Promise<Found | OpError> {
    const outcome = await this.#ask({ type: 'locate', path }, deadline, true);
    return outcome.kind === 'answer' ? (outcome.body as unknown as Found) : outcome.error;
  }

  /** One node after the other, for as long as nothing can have come of it or nothing would. */
  async #ask(body: Body, deadline: number, canRepeat: boolean): Promise<Attempt> {
    let node = body.type === 'locate' ? this.#context.home : this.#leader;
    let last: Attempt = { kind: 'refused', error: TIMEOUT, leader: null };
    for (let turn = 0; this.#requester.now() < deadline; turn++) {
      last = attemptOf(await this.#requester.send(node, body, deadline));
      if (last.kind === 'answer' || FINAL.has(last.error.code)) return last;
      if (last.kind === 'unknown' && !canRepeat) return last;
      node = (last.kind === 'refused' && last.leader) || this.#requester.other(node);
      this.#leader = node;
      await this.#requester.backOff(turn, deadline);
    }
    return last;
  }
}

// Chooses a stub's replies, and records the requests that took effect.

import type { JsonObject } from '../../base/json.ts';
import type { StubDefinition, StubReply } from '../../config/stubs/definition.ts';
import { fill, fillText, type Scope } from '../template.ts';
import type { StubRecords } from './protocol.ts';
import { type RequestRow, rowOf, type StubRequest, withoutCredentials } from './request-row.ts';
import { parseRoute, type Route } from './route.ts';

export interface StubResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

const UNMATCHED_MAX = 5;
const RECORDS_MIB_MAX = 128;

export class Stub {
  readonly #routes: readonly (readonly [Route | null, StubReply])[];
  readonly #keyHeader: string;
  readonly #log: (line: string) => void;
  readonly #byKey = new Map<string, StubResponse>();
  readonly #requests: JsonObject[] = [];
  readonly #unmatched = new Set<string>();
  #overflow: string | null = null;
  #recordedBytes = 0;
  #lastId = 0;

  constructor(definition: StubDefinition, log: (line: string) => void) {
    const { replies = { '* /*': {} }, idempotencyHeader = '' } = definition;
    this.#routes = Object.entries(replies).map(([text, reply]) => [parseRoute(text), reply]);
    this.#keyHeader = idempotencyHeader.toLowerCase();
    this.#log = log;
  }

  get records(): StubRecords {
    return { requests: this.#requests, unmatched: [...this.#unmatched], overflow: this.#overflow };
  }

  answer(request: StubRequest): StubResponse {
    const row = rowOf(request);
    const name = `${row.method} ${row.path}`;
    const key = request.headers[this.#keyHeader] ?? '';
    const earlier = this.#byKey.get(`${name} ${key}`);
    if (earlier !== undefined) {
      this.#log(`${name}: ${earlier.status} (repeated idempotency key)`);
      return earlier;
    }
    const response = this.#replyTo(row);
    this.#log(`${name}: ${response?.status ?? '501 (no reply matches)'}`);
    if (response === null) {
      if (this.#unmatched.size < UNMATCHED_MAX) this.#unmatched.add(name);
      return { status: 501, headers: {}, body: `the stub has no reply for ${name}` };
    }
    if (key !== '') this.#byKey.set(`${name} ${key}`, response);
    if (response.status < 400) this.#record(withoutCredentials(row));
    return response;
  }

  /** Marks the records as incomplete, so that no check trusts them. */
  overflow(reason: string): void {
    if (this.#overflow === null) this.#log(reason);
    this.#overflow ??= reason;
  }

  #record(row: JsonObject): void {
    this.#recordedBytes += JSON.stringify(row).length;
    if (this.#recordedBytes <= RECORDS_MIB_MAX * 2 ** 20) this.#requests.push(row);
    else this.overflow(`the requests exceed ${RECORDS_MIB_MAX} MiB in total`);
  }

  #replyTo(row: RequestRow): StubResponse | null {
    for (const [route, reply] of this.#routes) {
      const path = route?.match(row.method, row.path) ?? null;
      if (path === null) continue;
      const id = ++this.#lastId;
      const uuid = `00000000-0000-4000-8000-${String(id).padStart(12, '0')}`;
      return render(reply, { ...row, path, id, uuid });
    }
    return null;
  }
}

function render({ status = 200, headers = {}, body = '' }: StubReply, scope: Scope): StubResponse {
  const filled = fill(body, scope) ?? '';
  const isText = typeof filled === 'string';
  const custom = Object.entries(headers).map(([name, value]) => [
    name.toLowerCase(),
    fillText(value, scope).replace(/[^ -~]/g, '?'),
  ]);
  const type = isText ? 'text/plain; charset=utf-8' : 'application/json';
  return {
    status,
    headers: { 'content-type': type, ...Object.fromEntries(custom) },
    body: isText ? filled : JSON.stringify(filled),
  };
}

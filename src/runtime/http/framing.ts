// Finds the boundaries of HTTP/1 messages in one direction of a connection (RFC 9112).

export interface HttpHead {
  /** Method, target and version of a request; version and status of a response. */
  readonly start: readonly string[];
  /** By name in lower case. Repeated headers are joined with commas. */
  readonly headers: ReadonlyMap<string, string>;
}

/** The bytes of all frames, in order, are exactly the input. */
export type Frame =
  /** `head` is null until the last part. */
  | { readonly type: 'head'; readonly bytes: Buffer; readonly head: HttpHead | null }
  | { readonly type: 'body'; readonly bytes: Buffer }
  | { readonly type: 'end' }
  /** The stream is not HTTP/1 from here on. */
  | { readonly type: 'opaque'; readonly bytes: Buffer };

type State = 'head' | 'body' | 'chunk-size' | 'chunk' | 'trailers' | 'done' | 'opaque';

const HEAD_BYTES_MAX = 64 * 1024;
const START_LINE = {
  request: /^([A-Z][A-Z-]*) (\S+) (HTTP\/1\.[01])\r?\n/,
  response: /^(HTTP\/1\.[01]) (\d{3})[ \r\n]/,
};

export class HttpFramer {
  readonly #kind: keyof typeof START_LINE;
  readonly #answersHead: () => boolean;
  #state: State = 'head';
  #line = '';
  #headBytes = 0;
  #start: readonly string[] | null = null;
  #headers = new Map<string, string>();
  #remaining = 0;
  #isHttp = false;

  /** `answersHead` returns whether the current response belongs to a HEAD request. */
  constructor(kind: keyof typeof START_LINE, answersHead: () => boolean = () => false) {
    this.#kind = kind;
    this.#answersHead = answersHead;
  }

  /** Whether the stream has had a valid start line. */
  get isHttp(): boolean {
    return this.#isHttp;
  }

  *push(chunk: Buffer): Generator<Frame> {
    for (let rest = chunk; rest.length > 0;) {
      const frame = this.#next(rest);
      rest = rest.subarray(frame.bytes.length);
      yield frame;
      if (this.#state !== 'done') continue;
      this.#state = 'head';
      yield { type: 'end' };
    }
  }

  #next(rest: Buffer): Exclude<Frame, { type: 'end' }> {
    const state = this.#state;
    if (state === 'opaque') return { type: 'opaque', bytes: rest };
    if (state === 'body' || state === 'chunk') {
      const bytes = rest.subarray(0, Math.min(rest.length, this.#remaining));
      this.#remaining -= bytes.length;
      if (this.#remaining === 0) this.#state = state === 'body' ? 'done' : 'chunk-size';
      return { type: 'body', bytes };
    }
    const bytes = rest.subarray(0, rest.indexOf('\n') + 1 || rest.length);
    const head = this.#readLine(bytes);
    if (this.#state === 'opaque') return { type: 'opaque', bytes: rest };
    return state === 'head' ? { type: 'head', bytes, head } : { type: 'body', bytes };
  }

  /** Takes a line or a part of one. Returns the head that it completes. */
  #readLine(bytes: Buffer): HttpHead | null {
    if (this.#headBytes + this.#line.length + bytes.length > HEAD_BYTES_MAX) {
      this.#state = 'opaque';
      return null;
    }
    const part = bytes.toString('latin1');
    const line = this.#line + part;
    this.#line = part.endsWith('\n') ? '' : line;
    if (this.#line !== '') return null;
    if (this.#state === 'head') return this.#readHeadLine(line);
    if (this.#state === 'chunk-size') this.#state = this.#readChunkSize(line);
    else if (isBlank(line)) this.#state = 'done';
    return null;
  }

  #readHeadLine(line: string): HttpHead | null {
    this.#headBytes += line.length;
    if (this.#start === null) {
      this.#start = START_LINE[this.#kind].exec(line)?.slice(1) ?? null;
      if (this.#start !== null) this.#isHttp = true;
      // Some clients send an empty line after a body.
      else if (!this.#isHttp || !isBlank(line)) this.#state = 'opaque';
      return null;
    }
    if (!isBlank(line)) {
      this.#readHeader(line);
      return null;
    }
    const head = { start: this.#start, headers: this.#headers };
    [this.#start, this.#headers, this.#headBytes] = [null, new Map(), 0];
    this.#state = this.#stateAfter(head);
    return head;
  }

  #readHeader(line: string): void {
    const name = /^[^\s:]+(?=:)/.exec(line)?.[0].toLowerCase();
    if (name === undefined) {
      this.#state = 'opaque';
      return;
    }
    const [earlier, value] = [this.#headers.get(name), line.slice(name.length + 1).trim()];
    this.#headers.set(name, earlier === undefined ? value : `${earlier}, ${value}`);
  }

  #stateAfter({ start, headers }: HttpHead): State {
    const isResponse = this.#kind === 'response';
    if (isResponse && (this.#answersHead() || /^(1..|204|304)$/.test(start[1] ?? '')))
      return 'done';
    const [coding, length] = [headers.get('transfer-encoding'), headers.get('content-length')];
    if (coding !== undefined) return /\bchunked$/i.test(coding) ? 'chunk-size' : 'opaque';
    if (length !== undefined && !/^\d{1,15}$/.test(length)) return 'opaque';
    this.#remaining = Number(length ?? (isResponse ? Number.POSITIVE_INFINITY : 0));
    return this.#remaining === 0 ? 'done' : 'body';
  }

  #readChunkSize(line: string): State {
    if (!/^[\da-f]{1,16}[\s;]/i.test(line)) return 'opaque';
    const size = Number.parseInt(line, 16);
    this.#remaining = size + '\r\n'.length;
    return size === 0 ? 'trailers' : 'chunk';
  }
}

function isBlank(line: string): boolean {
  return line === '\r\n' || line === '\n';
}

export function closesAfter({ start, headers }: HttpHead): boolean {
  return start.includes('HTTP/1.0') || /\bclose\b/i.test(headers.get('connection') ?? '');
}

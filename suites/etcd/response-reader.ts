// Reads one HTTP/1.1 response from the bytes of a connection.

export interface WholeResponse {
  readonly status: number;
  readonly text: string;
  /** Whether the connection can carry another request. */
  readonly isReusable: boolean;
}

const VERSION = 'HTTP/1.';

/** The codes are those of `node:http`, by which Ordeal recognizes a server that requires TLS. */
function parseError(code: string, message: string): Error {
  return Object.assign(new Error(message), { code });
}

export class ResponseReader {
  /** Unparsed bytes. All strings here have one character for each byte. */
  #rest = '';
  #head: string | null = null;
  #body = '';
  /** The length of the body, or how its end is marked. */
  #framing: number | 'chunks' | 'close' = 'close';

  /** Returns the response once it is complete. Throws if the bytes are not HTTP. */
  add(bytes: string): WholeResponse | null {
    this.#rest += bytes;
    if (this.#head === null && !this.#readHead()) return null;
    if (this.#framing === 'chunks') return this.#readChunks();
    if (this.#framing === 'close' || this.#rest.length < this.#framing) return null;
    this.#body = this.#take(this.#framing);
    return this.#response();
  }

  /** The server has closed the connection. Null if that cut the response short. */
  end(): WholeResponse | null {
    if (this.#head === null || this.#framing !== 'close') return null;
    this.#body = this.#rest;
    return { ...this.#response(), isReusable: false };
  }

  #readHead(): boolean {
    if (!VERSION.startsWith(this.#rest.slice(0, VERSION.length)))
      throw parseError('HPE_INVALID_CONSTANT', 'the response is not HTTP/1');
    const end = this.#rest.indexOf('\r\n\r\n');
    if (end < 0) return false;
    const head = this.#take(end + 4);
    if (/^\S+ 1/.test(head)) return this.#readHead();
    const length = /^content-length:\s*(\d+)/im.exec(head)?.[1];
    if (/^transfer-encoding:.*chunked/im.test(head)) this.#framing = 'chunks';
    else if (length !== undefined) this.#framing = Number(length);
    this.#head = head;
    return true;
  }

  #readChunks(): WholeResponse | null {
    for (;;) {
      const lineEnd = this.#rest.indexOf('\r\n');
      if (lineEnd < 0) return null;
      const size = Number.parseInt(this.#rest.slice(0, lineEnd), 16);
      if (!(size >= 0))
        throw parseError('HPE_INVALID_CHUNK_SIZE', 'the response has an invalid chunk size');
      // Trailers may follow the last chunk.
      const end = size === 0 ? this.#rest.indexOf('\r\n\r\n') : lineEnd + size;
      if (end < 0 || this.#rest.length < end + 4) return null;
      const chunk = this.#take(end + 4);
      if (size === 0) return this.#response();
      this.#body += chunk.slice(lineEnd + 2, -2);
    }
  }

  #take(length: number): string {
    const taken = this.#rest.slice(0, length);
    this.#rest = this.#rest.slice(length);
    return taken;
  }

  #response(): WholeResponse {
    const head = this.#head ?? '';
    const body = this.#body;
    return {
      status: Number(head.slice(9, 12)),
      text: /[\x80-\xff]/.test(body) ? Buffer.from(body, 'latin1').toString() : body,
      isReusable: this.#rest === '' && !/^HTTP\/1\.0|^connection:.*close/im.test(head),
    };
  }
}

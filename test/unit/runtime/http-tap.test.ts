import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import type { HttpError } from '../../../src/runtime/abilities/exchanges.ts';
import { CONTINUE, errorReply } from '../../../src/runtime/http/error-reply.ts';
import { HttpTap } from '../../../src/runtime/http/http-tap.ts';
import { LinkExchanges } from '../../../src/runtime/links/link-exchanges.ts';

const GET = 'GET / HTTP/1.1\r\nHost: a\r\n\r\n';
const OK = 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok';
const CHUNKS = 'Transfer-Encoding: chunked\r\n\r\n5;x=y\r\n0\r\n\r\n\r\n0\r\nA: b\r\n\r\n';
const EXPECT = 'PUT / HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n';

const error = (when: HttpError['when'], isHead = false, closes = false): string =>
  errorReply({ status: 500, when }, { isHead, closes }).toString();

/** A connection whose data arrives in pieces of `size` bytes. */
function connection(size: number) {
  const exchanges = new LinkExchanges(createRandom(1));
  const got = { caller: '', callee: '' };
  const tap = new HttpTap({
    exchanges,
    answer(bytes, closes) {
      got.caller += `${Buffer.from(bytes)}${closes ? '<end>' : ''}`;
    },
    abort() {
      got.caller += '<reset>';
    },
  });
  function send(from: 'caller' | 'callee', text: string): void {
    for (let at = 0; at < text.length; at += size) {
      const passed = tap.filter(from, Buffer.from(text.slice(at, at + size), 'latin1'));
      got[from === 'caller' ? 'callee' : 'caller'] += Buffer.from(passed).toString('latin1');
    }
  }
  return {
    calls: exchanges.calls,
    fault(when: HttpError['when'] | null): void {
      exchanges.set(
        when ? [{ effect: { type: 'http-error', status: 500, when }, percent: 100 }] : [],
      );
    },
    /** Returns what the callee and the caller received. */
    exchange(request: string, response = ''): readonly string[] {
      Object.assign(got, { caller: '', callee: '' });
      send('caller', request);
      send('callee', response);
      return [got.callee, got.caller];
    },
  };
}

describe.each([1, 7, 1e6])('an HTTP connection in pieces of %i bytes', (size) => {
  it.each([
    ['no body', GET, 'HTTP/1.1 204 No Content\r\n\r\n', true],
    [
      'a request as its body',
      `POST / HTTP/1.1\r\ncontent-length: ${GET.length}\r\n\r\n${GET}`,
      OK,
      false,
    ],
    ['chunks', `POST / HTTP/1.1\r\n${CHUNKS}`, `HTTP/1.1 200 OK\r\n${CHUNKS}`, true],
    ['HEAD', 'HEAD / HTTP/1.1\r\n\r\n', OK.slice(0, -2), false],
  ])('stays in step after errors for %s', (name, request, response, closes) => {
    const { exchange, fault, calls } = connection(size);
    expect(exchange(request, response)).toEqual([request, response]);
    fault('before');
    expect(exchange(request)).toEqual(['', error('before', name === 'HEAD')]);
    fault('after');
    expect(exchange(request, response)).toEqual([request, error('after', name === 'HEAD', closes)]);
    fault(null);
    expect(exchange(GET, OK)).toEqual([GET, OK]);
    expect(calls.requests).toBe(4);
  });

  it('handles 100-continue and Connection: close', () => {
    const { exchange, fault } = connection(size);
    fault('after');
    expect(exchange(EXPECT, `${CONTINUE}`)).toEqual([EXPECT, `${CONTINUE}`]);
    expect(exchange('ab', OK)).toEqual(['ab', error('after')]);
    fault('before');
    expect(exchange(EXPECT)).toEqual(['', `${CONTINUE}`]);
    expect(exchange('ab')).toEqual(['', error('before')]);
    expect(exchange('GET / HTTP/1.0\r\n\r\n')).toEqual([
      '',
      `${error('before', false, true)}<end>`,
    ]);
  });

  it('does not answer ahead of a pipelined request', () => {
    const { exchange, fault } = connection(size);
    exchange(GET);
    fault('before');
    expect(exchange(GET, OK + OK)).toEqual([GET, OK + OK]);
  });

  it('resets the connection if a discarded request is malformed', () => {
    const { exchange, fault } = connection(size);
    exchange(GET, OK);
    fault('before');
    expect(exchange('PUT / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nx\r\n')).toEqual([
      '',
      '<reset>',
    ]);
  });

  it.each([
    [
      'an upgrade',
      'GET / HTTP/1.1\r\nUpgrade: websocket\r\n\r\n',
      'HTTP/1.1 101 Switching\r\n\r\nhi',
    ],
    ['a tunnel', 'CONNECT a:443 HTTP/1.1\r\n\r\n', 'HTTP/1.1 200 OK\r\n\r\n'],
    ['TLS', '\x16\x03\x01\x02\x00', '\x16\x03\x03'],
    ['HTTP/2', 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n', '\0\0\0\x04'],
    ['Redis', 'GET key\r\n', '$-1\r\n'],
    ['a greeting', '', '220 ready\r\n'],
  ])('passes %s and all that follows', (_, request, response) => {
    const { exchange, fault } = connection(size);
    fault('after');
    expect(exchange(request, response)).toEqual([request, response]);
    fault('before');
    expect(exchange(GET, OK)).toEqual([GET, OK]);
  });
});

it('passes an oversized head', () => {
  const { exchange, fault } = connection(1_000);
  const request = `GET / HTTP/1.1\r\nA: ${'a'.repeat(100_000)}\r\n\r\n`;
  fault('before');
  expect(exchange(request, OK)).toEqual([request, OK]);
});

it('never changes or delays data without a fault', async () => {
  const parts = fc.constantFrom(GET, OK, CHUNKS, EXPECT, 'PUT / HTTP/1.1\r\n', '\r\n', '\xff');
  const text = fc
    .array(fc.oneof(parts, parts, fc.string()), { maxLength: 3 })
    .map((all) => all.join(''));
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 60 }), fc.array(fc.tuple(text, text)), (size, pairs) => {
      const { exchange } = connection(size);
      exchange(GET);
      for (const pair of pairs) expect(exchange(...pair)).toEqual(pair);
    }),
  );
});

// Whatever an interface looks like, a mapping of it does what a client in TypeScript does: random
// interfaces, each served, mapped and asked by hand.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { ClientMaker } from '../../../src/clients/client-maker.ts';
import {
  attempt,
  type Call,
  type ClientLinks,
  fail,
  type HttpMapping,
  type HttpRequest,
  httpClient,
  type Json,
} from '../../../src/library/ordeal.ts';
import type { Invocation } from '../../../src/system/system.ts';
import { serve } from '../../support/key-value-server.ts';
import { clientsOf } from '../../support/own-client.ts';

/** How an interface over HTTP may differ from others. */
interface Api {
  readonly method: 'put' | 'post' | 'patch';
  readonly keyIn: 'path' | 'query' | 'header' | 'body';
  /** The fields on the way to a value, in requests and in answers. */
  readonly way: readonly string[];
  /** Values are texts there. */
  readonly isText: boolean;
  /** How it says that a key has no value: by a status, or by leaving it out. */
  readonly absent: 404 | 410 | 'missing';
  /** How it refuses: by a status, or by a field. */
  readonly refusal: 409 | 412 | 'field';
}

/** What befalls a request, besides what is asked. */
type Trouble = 'none' | 'rejected' | 'error-after' | 'cut-after';

const apis: fc.Arbitrary<Api> = fc.record({
  method: fc.constantFrom('put', 'post', 'patch'),
  keyIn: fc.constantFrom('path', 'query', 'header', 'body'),
  way: fc.array(fc.constantFrom('value', 'data', 'a b', 'v-1', 'x.y'), {
    minLength: 1,
    maxLength: 3,
  }),
  isText: fc.boolean(),
  absent: fc.constantFrom<Api['absent']>(404, 410, 'missing'),
  refusal: fc.constantFrom<Api['refusal']>(409, 412, 'field'),
});

const keys = fc.constantFrom('k1', 'k/2 &?');
const numbers = fc.integer({ min: 0, max: 3 });
const steps = fc.array(
  fc.record({
    trouble: fc.constantFrom<Trouble>(
      'none',
      'none',
      'none',
      'rejected',
      'error-after',
      'cut-after',
    ),
    operation: fc.oneof(
      fc.record({ f: fc.constant('read'), key: keys }),
      fc.record({ f: fc.constant('write'), key: keys, value: numbers }),
      fc.record({
        ...{ f: fc.constant('cas'), key: keys },
        value: fc.tuple(fc.option(numbers), numbers),
      }),
    ),
  }),
  { maxLength: 12 },
);

const wrap = (way: readonly string[], value: Json): Json =>
  way.reduceRight<Json>((inside, name) => ({ [name]: inside }), value);
const unwrap = (way: readonly string[], value: unknown): unknown =>
  way.reduce((inside, name) => Object(inside)[name], value);

/** The store behind the interface. */
async function storeOf(api: Api, troubles: readonly Trouble[]) {
  const values = new Map<string, Json>();
  let requests = 0;
  return serve(([f = '', place = ''], body, { headers, url = '', socket }) => {
    const trouble = troubles[requests++];
    if (trouble === 'rejected') return [400, 'not now'];
    const sent = body === '' ? null : JSON.parse(body);
    const { searchParams } = new URL(url, 'http://store');
    const key = {
      path: place,
      query: searchParams.get('key'),
      header: decodeURIComponent(String(headers['x-key'])),
      body: sent?.key,
    }[api.keyIn];
    const answer = answerOf(api, values, f.split('?')[0] ?? '', String(key), sent);
    if (trouble === 'cut-after') socket.destroy();
    return trouble === 'error-after' ? [500, 'out of order'] : answer;
  });
}

function answerOf(
  { way, isText, absent, refusal }: Api,
  values: Map<string, Json>,
  f: string,
  key: string,
  sent: unknown,
): readonly [number, Json] {
  const held = values.get(key);
  const meant = (given: unknown) => (isText ? JSON.parse(String(given) || 'null') : given) as Json;
  if (f === 'read') {
    if (held !== undefined) return [200, wrap(way, isText ? String(held) : held)];
    return absent === 'missing' ? [200, {}] : [absent, 'nothing'];
  }
  if (f === 'cas' && (held ?? null) !== meant(Object(sent).from)) {
    return refusal === 'field' ? [200, { done: false }] : [refusal, 'it holds something else'];
  }
  values.set(key, meant(f === 'cas' ? Object(sent).to : unwrap(way, sent)));
  return [200, { done: true }];
}

function mappingOf({ method, keyIn, way, isText, absent, refusal }: Api): HttpMapping {
  const at = (f: string) =>
    ({ path: `/${f}/{key}`, query: `/${f}?key={key}`, header: `/${f}`, body: `/${f}` })[keyIn];
  const headers = keyIn === 'header' ? { headers: { 'x-key': '{key}' } } : {};
  const key = keyIn === 'body' ? { key: '{key}' } : {};
  const named = (name: string) => (isText ? `{${name}|text}` : `{${name}}`);
  const read = keyIn === 'body' ? { post: at('read'), body: key } : { get: at('read') };
  const change = (f: string, body: object): HttpRequest => ({
    ...headers,
    [method]: at(f),
    body: { ...key, ...body } as Json,
  });
  return {
    definite: 400,
    register: {
      read: {
        ...{ ...headers, ...read, absent },
        value: `$${way.map((name) => `['${name}']`).join('')}`,
        parse: isText,
      },
      write: change('write', wrap(way, named('value')) as object),
      cas: {
        ...change('cas', { from: named('from'), to: named('to') }),
        fail: refusal === 'field' ? { '$.done': false } : refusal,
      },
    },
  };
}

/** The same by hand. */
function clientByHand(api: Api): ClientMaker {
  const { method, keyIn, way, isText, absent, refusal } = api;
  const given = (value: Json) => (isText ? String(value ?? '') : value);
  return ({ url }: ClientLinks) => {
    const ask = async (f: string, key: string, body: object | null, { signal }: Call) => {
      const name = encodeURIComponent(key);
      const end = { path: `/${name}`, query: `?key=${name}`, header: '', body: '' }[keyIn];
      const sent = keyIn === 'body' ? { key, ...body } : body;
      const response = await fetch(`${url('http')}/${f}${end}`, {
        method: f !== 'read' ? method.toUpperCase() : sent === null ? 'GET' : 'POST',
        ...(sent === null ? {} : { body: JSON.stringify(sent) }),
        ...(keyIn === 'header' ? { headers: { 'x-key': key } } : {}),
        signal,
      });
      const { status } = response;
      if (status === 400) return fail('rejected');
      if (status === refusal) return fail('precondition');
      if (status === absent) return null;
      if (status !== 200) throw new Error(`status ${status}`);
      const answer: unknown = await response.json();
      if (f === 'cas') return Object(answer).done === false ? fail('precondition') : undefined;
      if (f === 'write') return undefined;
      const found = unwrap(way, answer) ?? null;
      return isText && found !== null ? Number(found) : found;
    };
    return {
      register: {
        read: (key: string, call: Call) => ask('read', key, null, call),
        write: (key: string, value: Json, call: Call) =>
          attempt(() => ask('write', key, wrap(way, given(value)) as object, call)),
        cas: (key: string, [from, to]: [Json, Json], call: Call) =>
          attempt(() => ask('cas', key, { from: given(from), to: given(to) }, call)),
      },
    };
  };
}

/** How each operation ends, without the words for it. */
async function history(
  client: ClientMaker,
  api: Api,
  story: readonly { readonly operation: Invocation; readonly trouble: Trouble }[],
): Promise<readonly unknown[]> {
  await using server = await storeOf(
    api,
    story.map(({ trouble }) => trouble),
  );
  const clients = clientsOf(client, { workload: 'register', address: server.address });
  const opened = await clients.open();
  const ended: unknown[] = [];
  for (const { operation } of story) {
    const { error, notes, ...completion } = await opened.invoke(operation);
    // Only a mapping knows the request that got an error.
    if (notes) expect([error, notes]).toEqual([expect.anything(), { request: expect.any(String) }]);
    ended.push([operation, completion]);
  }
  expect(clients.why).toEqual([]);
  return ended;
}

it('a mapping gives the same history as a client in TypeScript', async () => {
  await fc.assert(
    fc.property(apis, steps, async (api, story) => {
      const mapped = await history(httpClient(mappingOf(api)), api, story);
      expect(mapped).toEqual(await history(clientByHand(api), api, story));
    }),
    { numRuns: 60 },
  );
});

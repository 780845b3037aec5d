// What is wrong with a client shows once it is opened, or asked: then it ends the run, and says
// where in the user's file the mistake is.

import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { openClient } from '../../../src/clients/open-client.ts';
import { openLinks } from '../../../src/clients/own-links.ts';
import { registryOf } from '../../../src/config/load-config.ts';
import { placeIn } from '../../../src/config/place-in.ts';
import {
  type Call,
  defineSystem,
  image,
  info,
  maelstrom,
  processClient,
  type WorkloadClients,
} from '../../../src/library/ordeal.ts';
import { bundled } from '../../../src/registry/registry.ts';
import type { Completion } from '../../../src/system/system.ts';
import { clientsOf } from '../../support/own-client.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';

const here = fileURLToPath(import.meta.url);
const TIMEOUT_MS = 1_000;

interface Seen {
  readonly completion: Completion | null;
  /** Why the run was given up; empty where it goes on. */
  readonly why: readonly string[];
}

/** Opens a client for counters, and has it read one. */
async function readBy(client: () => { readonly counter: object }): Promise<Seen> {
  const why: string[] = [];
  const clock = createVirtualClock();
  const definition = defineSystem({
    name: 'store',
    node: () => ({ run: image('store:1'), ports: { client: 80 } }),
    workloads: ['counter'],
    client: client as () => { readonly counter: WorkloadClients['counter'] },
  });
  const own = {
    ...{ definition, workloads: bundled.workloads },
    shapeOf: () => ({ ports: [], sidecars: [] }),
    ...{ nodes: { default: 1, minimum: 1 }, notes: [] },
    source: { file: 'ordeal.config.ts', sha256: '' },
    missingPackages: [],
    folder: dirname(here),
    implementation: {
      kind: 'program',
      create: () => ({ start: () => undefined, receive: () => undefined }),
    },
    placeOf: (error: unknown) => placeIn(here, error)?.replace(/:.*/, '') ?? null,
    placeOfField: (field: string) => `the line of ${field}`,
  } as const;
  const refuse = () => Promise.reject(new Error('not in this test'));
  const opened = openClient(own, {
    ...{ process: 0, nodes: ['n1'], home: 'n1', clock, timeoutMs: TIMEOUT_MS },
    ...{ workload: 'counter', options: {}, connect: refuse, endpoint: refuse },
    random: null as never,
    run: { signal: new AbortController().signal, misspoke: () => undefined },
    asks: () => undefined,
    giveUp: ({ message }) => void why.push(message),
  }).catch(() => null);
  const made = await clock.runUntilSettled(opened);
  const read = made?.invoke({ f: 'read', key: 'k1' }) ?? Promise.resolve(null);
  return { completion: await clock.runUntilSettled(read), why };
}

const reading = (read: () => unknown) =>
  readBy(() => ({ counter: { add: () => undefined, read } }));

describe('a client that is broken by itself ends the run', () => {
  it('where it lacks an operation', async () => {
    const { why } = await readBy(() => ({ counter: { add: () => undefined } }));
    expect(why).toEqual(['the line of client: the client of store has no counter.read']);
  });

  it('where it gives what is no result', async () => {
    const { why } = await reading(() => undefined);
    expect(why).toEqual([
      'the line of read: the client of store has a bug: counter.read: returned undefined; expected its value, initially 0',
    ]);
  });

  it('where a value would be mistaken for another, or a refusal for success', async () => {
    const text = await reading(() => '5');
    const refusal = await readBy(() => ({
      counter: { add: () => undefined, read: () => ({ type: 'failed' }) },
    }));
    expect([...text.why, ...refusal.why]).toEqual([
      expect.stringMatching(/: returned a string; expected its value/),
      expect.stringMatching(/: returned an object; expected its value/),
    ]);
  });

  it('where it throws by a slip of its own, before or during an operation', async () => {
    const slip = () => (undefined as unknown as { readonly kvs: () => number }).kvs();
    const during = await reading(slip);
    const before = await readBy(() => ({ counter: { add: slip() } }));
    const file = 'test/unit/config/open-client.test.ts';
    expect([...during.why, ...before.why]).toEqual([
      expect.stringMatching(`^${file}: the client of store has a bug: counter.read: Cannot read`),
      expect.stringMatching(`^${file}: the client of store has a bug: client: Cannot read`),
    ]);
  });
});

describe('a client goes on', () => {
  it('where the system refuses, and what has no effect is over then', async () => {
    const thrown = await reading(() => Promise.reject(new Error('no leader')));
    const doubtful = await reading(() => info('lost'));
    expect([thrown.why, doubtful.why]).toEqual([[], []]);
    expect([thrown.completion, doubtful.completion]).toMatchObject([
      { type: 'fail', error: { text: 'no leader' } },
      { type: 'fail', error: { code: 'lost' } },
    ]);
  });

  it('where it never settles: nobody knows what came of the operation', async () => {
    const { completion, why } = await reading(() => new Promise(() => undefined));
    expect(completion).toMatchObject({ type: 'fail', error: { code: 'timeout' } });
    expect(why).toEqual([]);
  });

  it('where it stumbles once its time is up', async () => {
    const { why } = await readBy(() => ({
      counter: {
        add: () => undefined,
        read: (_key: string, { signal }: Call) =>
          new Promise((_resolve, reject) => {
            signal.addEventListener('abort', () => reject(new TypeError('connection is null')));
          }),
      },
    }));
    expect(why).toEqual([]);
  });

  it('where its functions are methods of an object', async () => {
    class Counters {
      readonly #value = 5;

      add() {
        return undefined;
      }

      read() {
        return this.#value;
      }
    }
    const { completion } = await readBy(() => ({ counter: new Counters() }));
    expect(completion).toEqual({ type: 'ok', value: 5 });
  });
});

it('a client that was given up gets no further address', async () => {
  const links = await openLinks({
    ...{ home: 'n1', nodes: ['n1'], options: {}, timeoutMs: TIMEOUT_MS },
    portsOf: () => ['http'],
    endpoint: async () => ({ host: '127.0.0.1', port: 80 }),
    connect: () => Promise.reject(new Error('not in this test')),
    asks: () => undefined,
  });
  expect(links.url('http')).toBe('http://127.0.0.1:80');
  links.close();
  expect(() => links.url('http')).toThrow('this client was abandoned');
});

const address = { host: '127.0.0.1', port: 1 };

it('calls close as a method of the client', async () => {
  const made = {
    isOpen: true,
    close() {
      this.isOpen = false;
    },
  };
  (await clientsOf(() => made, { workload: 'counter', address }).open()).close();
  expect(made.isOpen).toBe(false);
});

it('keeps all digits of an id from a client program', async () => {
  const script = `for n in 1 2; do read line; echo '{"id":'$n',"type":"ok","value":9007199254740993}'; done; read line`;
  const clients = clientsOf(processClient({ command: ['sh', '-c', script] }), {
    workload: 'unique-ids',
    address,
  });
  const completion = await (await clients.open()).invoke({ f: 'generate' });
  clients.end();
  expect(completion).toEqual({ type: 'ok', value: '9007199254740993' });
});

it.each([
  [11, 'fail'],
  [13, 'info'],
  [500, 'info'],
  [1000, 'info'],
])('error %d of a Maelstrom program is %s', async (code, type) => {
  const { systems } = registryOf({ systems: [maelstrom('kv')] }, { path: here, text: '' });
  const client = await systems.get('kv').openClient({
    process: 0,
    nodes: ['n0'],
    clock: createVirtualClock(),
    timeoutMs: TIMEOUT_MS,
    workload: 'register',
    options: {},
    asks: () => undefined,
    connect: async () => ({
      request: async () => ({ kind: 'reply', body: { type: 'error', code } }),
    }),
  });
  expect((await client.invoke({ f: 'write', key: 'k1', value: 1 })).type).toBe(type);
});

// Carries the caller of a request through the queues of pg, ioredis, node-redis, `fetch` and `http`,
// which write it later, often on the stack of another request.

import type { Caller } from '../../call-sites/types.ts';
import { afterLoad, wrap } from '../determinism/patching.ts';
import { type Internal, load } from '../internals.ts';
import { type Callers, UNKNOWN } from './callers.ts';

interface Driver {
  /** The module that exports the class. */
  readonly file: string;
  /** `default` is the exported function itself. */
  readonly method: string;
  readonly wrapper: (callers: Callers) => Parameters<typeof wrap>[2];
}

/** The callers of queries, commands and HTTP requests, and of the current request of a socket. */
const owners = new WeakMap<object, Caller>();
/** The callers of the commands that node-redis is writing. */
let batch: Caller[] | undefined;

const DRIVERS: readonly Driver[] = [
  {
    file: 'pg-pool/index.js',
    method: 'connect',
    wrapper:
      (callers) =>
      (call, [callback]) => {
        if (typeof callback !== 'function') return call();
        const caller = callers.current();
        return call([(...args: unknown[]) => callers.runFor(caller, () => callback(...args))]);
      },
  },
  {
    file: 'pg/lib/client.js',
    // `query` calls this right after it has queued a query.
    method: '_pulseQueryQueue',
    wrapper: (callers) => (call, _, client) => {
      const query = (client._queryQueue ?? client.queryQueue)?.at?.(-1);
      if (typeof query?.submit === 'function' && !owners.has(query)) {
        const caller = callers.current();
        owners.set(query, caller);
        wrap(query, 'submit', (submit) => callers.runFor(caller, submit));
      }
      return call();
    },
  },
  {
    file: 'ioredis/built/Redis.js',
    // A queued or resent command passes through this again.
    method: 'sendCommand',
    wrapper:
      (callers) =>
      (call, [command]) => {
        const caller = owners.get(command) ?? callers.current();
        owners.set(command, caller);
        return callers.runFor(caller, call);
      },
  },
  {
    file: '@redis/client/dist/lib/client/commands-queue.js',
    method: 'addCommand',
    wrapper:
      (callers) =>
      (call, [args]) => {
        // A program may reuse the array while its earlier command is still queued.
        if (Array.isArray(args)) owners.set(args, owners.has(args) ? UNKNOWN : callers.current());
        return call();
      },
  },
  {
    file: '@redis/client/dist/lib/RESP/encoder.js',
    method: 'default',
    wrapper:
      () =>
      (call, [args]) => {
        batch?.push(owners.get(args) ?? UNKNOWN);
        owners.delete(args);
        return call();
      },
  },
  {
    file: '@redis/client/dist/lib/client/socket.js',
    // This encodes the queued commands, and sends them in one write.
    method: 'write',
    wrapper: () => (call) => {
      batch = [];
      try {
        return call();
      } finally {
        batch = undefined;
      }
    },
  },
];

export function followDrivers(callers: Callers): void {
  wrap(load('module').prototype, 'load', (call, [filename], module) => {
    const result = call();
    const path = String(filename).replaceAll('\\', '/');
    const driver = DRIVERS.find(({ file }) => path.endsWith(`/node_modules/${file}`));
    if (driver === undefined) return result;
    const { prototype } = module.exports.default ?? module.exports;
    const holder = driver.method === 'default' ? module.exports : prototype;
    if (typeof holder?.[driver.method] === 'function')
      wrap(holder, driver.method, driver.wrapper(callers));
    return result;
  });
}

function soleCaller([first = UNKNOWN, ...others]: readonly Caller[]): Caller {
  const keyOf = ({ read, frames }: Caller): string => `${read} ${frames.join()}`;
  return others.every((other) => keyOf(other) === keyOf(first)) ? first : UNKNOWN;
}

export function followHttp(callers: Callers): void {
  const { subscribe } = load('diagnostics_channel');
  subscribe('undici:request:create', ({ request }: Internal) =>
    owners.set(request, callers.current()),
  );
  subscribe('undici:client:sendHeaders', ({ request, socket }: Internal) =>
    owners.set(socket, owners.get(request) ?? UNKNOWN),
  );
  afterLoad('_http_agent', ({ Agent }) =>
    wrap(Agent.prototype, 'addRequest', (call, [request]) => {
      owners.set(request, callers.current());
      return call();
    }),
  );
  afterLoad('net', ({ Socket }) =>
    wrap(Socket.prototype, '_writeGeneric', (call, _, socket) => {
      const caller = batch ? soleCaller(batch) : owners.get(socket._httpMessage ?? socket);
      return caller === undefined ? call() : callers.runFor(caller, call);
    }),
  );
}

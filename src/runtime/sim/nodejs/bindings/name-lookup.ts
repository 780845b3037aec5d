// The `dns` module, answered from the host names of the simulation.

import type { Resolver } from '../../tcp/types.ts';
import type { TcpCommand } from '../tcp-protocol.ts';
import { wrap } from './determinism/patching.ts';
import { binding, type Internal, replace } from './internals.ts';
import type { DevicePort, Kernel } from './kernel.ts';

/** Docker's DNS server, and the lifetime of its records. */
const SERVER = { ip: '127.0.0.11', port: 53 };
const TTL_SECONDS = 600;
/** A program that retries a failed lookup at once must not stop virtual time. */
const FAILURE_NS = 1_000_000;

/** The arguments of a request's callback. The first is 0, or an error. */
type Answer = readonly [status: number | string, ...results: unknown[]];
type Answering = (found: readonly string[]) => Answer;
type Ask = (request: Internal, method: keyof Resolver, name: string, answer: Answering) => number;

export function installNameLookup(kernel: Kernel, port: DevicePort<null, TcpCommand>): void {
  const resolve = (method: keyof Resolver, name: string): readonly string[] => {
    const found = port.call<readonly string[] | null>({ type: 'resolve', method, name });
    if (found !== null) return found;
    // The process of the clients has a host name, but is not a node.
    if (name === kernel.hostname) return [kernel.ip];
    kernel.refuse(`the outside ${method === 'reverse' ? 'address' : 'host name'} ${name}`);
    return [];
  };
  const ask: Ask = (request, method, name, answer) => {
    const results = answer(resolve(method, name.toLowerCase().replace(/^::ffff:|\.$/g, '')));
    kernel.later(results[0] === 0 ? 0 : FAILURE_NS, () => request.oncomplete(...results));
    return 0;
  };
  const { UV_EAI_NONAME } = binding('uv');
  replace(binding('cares_wrap'), {
    getaddrinfo: (request: Internal, name: string, family: number): number =>
      ask(request, 'lookup', name, (all) => {
        const found = all.filter((ip) => family === 0 || ip.includes(':') === (family === 6));
        return found.length === 0 ? [UV_EAI_NONAME] : [0, found];
      }),
    getnameinfo: (request: Internal, ip: string, service: number): number =>
      ask(request, 'reverse', ip, ([name]) =>
        name === undefined ? [UV_EAI_NONAME] : [0, name, String(service)],
      ),
  });
  installQueries(kernel, ask);
}

/** `dns.resolve`, its variants and `dns.reverse`. */
function installQueries(kernel: Kernel, ask: Ask): void {
  const { prototype } = binding('cares_wrap').ChannelWrap;
  const configured = new WeakSet<object>();
  wrap(prototype, 'setServers', (call, _args, channel) => {
    configured.add(channel);
    return call();
  });
  wrap(prototype, 'getServers', (call, _args, channel) =>
    configured.has(channel) ? call() : [[SERVER.ip, SERVER.port]],
  );
  const queries = Object.getOwnPropertyNames(prototype).filter((name) => name.startsWith('query'));
  for (const query of [...queries, 'getHostByAddr']) {
    wrap(prototype, query, (_call, [request, name], channel) => {
      if (channel.getServers()?.[0]?.[0] !== SERVER.ip) throw kernel.refuse('a custom DNS server');
      const method = queries.includes(query) ? 'query' : 'reverse';
      return ask(request, method, name, (found) => answerOf(query, found));
    });
  }
}

function answerOf(query: string, found: readonly string[]): Answer {
  if (found.length === 0) return ['ENOTFOUND'];
  switch (query) {
    case 'queryA':
      return [0, found, found.map(() => TTL_SECONDS)];
    case 'getHostByAddr':
      return [0, found];
    default:
      return ['ENODATA'];
  }
}

// A dockerode client for an engine's address. Ordeal opens the connections itself, because
// dockerode ignores contexts and the user's SSH configuration, and requires all three TLS files.

import { Agent } from 'node:http';
import { connect } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect as connectTls, createSecureContext } from 'node:tls';
import Docker from 'dockerode';
import pLimit from 'p-limit';
import { hostMonotonicMs } from '../../../base/clock.ts';
import { debugLog } from '../../../base/debug.ts';
import {
  authorityOf,
  type EngineAddress,
  type SshAddress,
  type TcpAddress,
} from './engine-address.ts';
import { statusOf } from './engine-errors.ts';
import { tlsOptions } from './engine-tls.ts';
import { connectBySsh } from './ssh-connection.ts';

/** By default, sshd drops connections when ten have not finished logging in. */
const LOGINS_MAX = 6;
const IDLE_CONNECTIONS_MAX = 16;
/** Shorter than the time after which a proxy closes an idle connection. */
const IDLE_MS = 5_000;
/** Keeps a firewall from forgetting a silent connection, such as that of a node's log. */
const KEEP_ALIVE_MS = 15_000;
/** dockerode reads these whatever its options are, and throws on values that Docker accepts. */
const HIDDEN_VARIABLES = ['DOCKER_HOST', 'DOCKER_CERT_PATH'];

const log = debugLog('engine');

export function createEngineClient(address: EngineAddress): Docker {
  const options = optionsFor(address);
  const hidden = Object.entries(process.env).filter(([name]) => HIDDEN_VARIABLES.includes(name));
  for (const [name] of hidden) delete process.env[name];
  const docker = new Docker(options);
  for (const [name, value] of hidden) process.env[name] = value;
  if (log.enabled) logRequests(docker);
  return docker;
}

function optionsFor(address: EngineAddress): Docker.DockerOptions & { readonly agent?: Agent } {
  if (address.kind === 'socket') return { socketPath: address.path };
  // The agent ignores this path. With it, dockerode sends plain HTTP over the agent's connections.
  const socketPath = 'engine';
  if (address.kind === 'ssh') return { socketPath, agent: sshAgent(address) };
  return {
    socketPath,
    agent: tcpAgent(address),
    headers: { Host: authorityOf(address) },
    // dockerode puts the version in front of every path.
    ...(address.path !== null && { version: address.path.slice(1) }),
  };
}

function tcpAgent(address: TcpAddress): Agent {
  const { host, port } = address;
  const tls = tlsOptions(address);
  const secure = tls && { ...tls, host, port, secureContext: createSecureContext(tls) };
  return Object.assign(new Agent({ keepAlive: true, timeout: IDLE_MS }), {
    createConnection: (): Duplex =>
      (secure === null ? connect(port, host) : connectTls(secure))
        .setNoDelay()
        .setKeepAlive(true, KEEP_ALIVE_MS),
  });
}

function sshAgent(address: SshAddress): Agent {
  const limit = pLimit(LOGINS_MAX);
  return Object.assign(new Agent({ keepAlive: true, maxFreeSockets: IDLE_CONNECTIONS_MAX }), {
    createConnection(_: unknown, done: (error: Error | null, connection?: Duplex) => void): void {
      limit(connectBySsh, address).then((connection) => done(null, connection), done);
    },
  });
}

/** Queries, headers, bodies and error texts are left out, because they can hold secrets. */
function logRequests({ modem }: Docker): void {
  const dial = modem.dial.bind(modem);
  let count = 0;
  modem.dial = (request, callback) => {
    const id = ++count;
    const start = hostMonotonicMs();
    const { name, Name = name ?? '' } = request.options ?? {};
    log('#%d %s %s %s', id, request.method, request.path.split('?')[0], Name);
    dial(request, (error, result) => {
      const outcome = error ? (statusOf(error) ?? 'no response') : 'ok';
      log('#%d %s after %d ms', id, outcome, Math.round(hostMonotonicMs() - start));
      callback?.(error, result);
    });
  };
}

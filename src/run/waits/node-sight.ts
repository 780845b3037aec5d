// Finds out why the nodes of a live cluster are not ready. A wait reports it, and so does the error
// at the end of that wait.

import { count } from '../../base/text.ts';
import type { NodeId } from '../../node/types.ts';
import type { Address, NodePorts } from '../../runtime/abilities/servers.ts';
import type { StartObstacle } from '../../system/system.ts';
import type { LiveRun } from '../live/live-run.ts';
import { type LoggingRun, type LogSight, lookAtLog, withLog } from './sight.ts';
import type { Sight } from './wait-reports.ts';

const CONNECT_TIMEOUT_MS = 500;
const LOOPBACK = /^(127\.|::1$|localhost$)/;
const UNREACHED = /ECONNREFUSED|ECONNRESET|socket hang up|other side closed/;
/** The answers of a server that is alive, and expects to serve later. */
const STARTING = /\b503\b|starting|loading|initiali[sz]ing|recovering/i;
/** More would bury the port that the user is looking for. */
const PORTS_SHOWN_MAX = 6;

/** The active nodes that did not answer the last status request. */
export function silentNodes({ roster, monitor }: LiveRun): readonly NodeId[] {
  return roster.active.filter((node) => !monitor.last.get(node));
}

export async function lookAtNodes(
  run: LoggingRun,
  live: LiveRun,
  since = 0,
  silent: readonly NodeId[] = silentNodes(live),
): Promise<Sight> {
  const { cause, lastLine } = await findObstacle(run, live, since, silent);
  return { cause, lastLine };
}

/** For a service in a crash loop, or for one of these nodes that has exited and is still down. */
export async function describeExits(
  { exits, supervisor, cluster }: LiveRun,
  nodes: readonly NodeId[],
): Promise<string | undefined> {
  const { unstable } = supervisor;
  if (unstable !== null) {
    const times = unstable.exits > 1 ? ` ${count(unstable.exits, 'time')} in a row` : '';
    return `${unstable.exit.node} has exited${times}: ${unstable.exit.reason}`;
  }
  for (const node of nodes) {
    const last = exits.unexpected.findLast(({ exit }) => exit.node === node);
    if (last?.restart === 'none' && (await cluster.nodeState(node, true)).status === 'down')
      return `${node} has exited: ${last.exit.reason}`;
  }
  return undefined;
}

/** An exit comes first, because the other nodes may only be waiting for that one. */
export async function findObstacle(
  run: LoggingRun,
  live: LiveRun,
  since = 0,
  silent: readonly NodeId[] = silentNodes(live),
): Promise<StartObstacle> {
  const { monitor, cluster, roster } = live;
  const down =
    (await describeExits(live, silent)) ??
    silent.map((id) => cluster.servers?.whyDown?.(id)).find(Boolean);
  if (down !== undefined) {
    const node = live.supervisor.unstable?.exit.node ?? silent[0];
    return { kind: 'down', node, cause: down, lastLine: undefined, mayNeedTime: false };
  }
  const [node] = silent;
  const logOf = (id: NodeId): LogSight => lookAtLog(run, id, since, cluster.clock.now());
  const obstacle = (
    kind: StartObstacle['kind'],
    text: string,
    log: LogSight,
    isUnexplained: boolean,
  ): StartObstacle => ({
    ...{ kind, node, ...withLog(text, log), keepsLogging: log.repeatedError !== undefined },
    mayNeedTime: log.isProgressing || (isUnexplained && log.repeatedError === undefined),
  });
  if (node === undefined) {
    const roles = roster.active.map((id) => `${id} ${monitor.last.get(id)?.role}`).join(', ');
    const log = findRepeatedError(run, live, since);
    return obstacle('ready', `the reported roles are ${roles}`, log, true);
  }
  const error = monitor.errors.get(node);
  const ports = await cluster.servers?.ports(node);
  // The status request may use another port than the first.
  const names = Object.keys(ports?.declared ?? {});
  for (const name of UNREACHED.test(error ?? '') ? names : names.slice(0, 1)) {
    if (!ports || (await cluster.servers?.isListening(node, name, CONNECT_TIMEOUT_MS))) continue;
    const listensElsewhere = (ports.listening ?? []).some(
      ({ host, port }) => LOOPBACK.test(host) || !Object.values(ports.declared).includes(port),
    );
    return obstacle('port', describeDeadPort(node, name, ports), logOf(node), !listensElsewhere);
  }
  if (error === undefined) {
    const answer = monitor.answers.get(node);
    const text = answer ? `${node} is not ready: ${answer}` : `status() of ${node} returned null`;
    return obstacle('status', text, logOf(node), answer === undefined || STARTING.test(answer));
  }
  const kind = error.includes('took longer than') ? 'timeout' : 'status';
  return obstacle(kind, `status() of ${node} failed: ${error}`, logOf(node), STARTING.test(error));
}

/** The first error that any node keeps logging. */
export function findRepeatedError(run: LoggingRun, live: LiveRun, since = 0): LogSight {
  for (const node of live.roster.active) {
    const log = lookAtLog(run, node, since, live.cluster.clock.now());
    if (log.repeatedError !== undefined) return log;
  }
  return { isProgressing: false };
}

export function describeDeadPort(node: NodeId, name: string, ports: NodePorts): string {
  const { declared, listening } = ports;
  const number = String(declared[name]);
  const label = name.endsWith(number) ? number : `${name} (${number})`;
  const dead = `nothing is listening on port ${label} of ${node}`;
  if (listening === undefined) return dead;
  if (listening.length === 0) return `${dead}, which has no open port`;
  // The same port on another address is the likeliest mistake.
  const rank = ({ port }: Address): number => (port === declared[name] ? 0 : port);
  const all = listening
    .toSorted((a, b) => rank(a) - rank(b))
    .map(({ host, port }) => {
      if (host === '0.0.0.0' || host === '::') return String(port);
      return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
    });
  const distinct = [...new Set(all)];
  const more = distinct.length > PORTS_SHOWN_MAX ? ', …' : '';
  return `${dead}, which listens on ${distinct.slice(0, PORTS_SHOWN_MAX).join(', ')}${more}`;
}

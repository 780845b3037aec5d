// The firewall rules of one pod for addresses that belong to no node: the API server, other pods,
// and the replacement of a peer whose address is not known yet.

import type { OutsideReach } from '../../abilities/orchestrator.ts';
import type { Pod } from './pods.ts';

/** Without a host it stands for every host, and without a port for every port. */
export interface Destination {
  readonly host?: string;
  readonly port?: number;
}

export interface OutsideState {
  readonly reach: OutsideReach | undefined;
  /** The addresses of all nodes. The rules for links decide about those. */
  readonly peers: readonly string[];
  readonly apiServer: readonly Destination[];
  /** The addresses from which the kubelet sends its probes. */
  readonly machine: readonly string[];
  readonly probePorts: readonly number[];
  /** The last addresses of cut peers whose replacements may already run. */
  readonly departed: readonly string[];
  /** The pods of the namespace that are not nodes. */
  readonly neighbours: readonly string[];
}

const [IN, OUT, DROP] = ['ordeal-in', 'ordeal-out', 'ordeal-outside'];

/** The dropping chain is never flushed, so its counter lasts as long as the pod. */
export const OUTSIDE_SET_UP: string = table([
  ...[IN, OUT, DROP].map((chain) => `:${chain} - [0:0]`),
  `-A ${DROP} -j DROP`,
  `-A INPUT -j ${IN}`,
  `-A OUTPUT -j ${OUT}`,
]);

/** For `iptables-restore --noflush`. They replace the earlier ones in one transaction. */
export function outsideRules(state: OutsideState): string {
  const { reach, peers, apiServer, machine, probePorts, departed, neighbours } = state;
  const chains = [`:${IN} - [0:0]`, `:${OUT} - [0:0]`];
  if (reach === undefined && departed.length === 0) return table(chains);
  const probes = machine.flatMap((host) =>
    probePorts.flatMap((port) => [
      `-A ${IN} -s ${host} -p tcp --dport ${port} -j RETURN`,
      `-A ${OUT} -d ${host} -p tcp --sport ${port} -j RETURN`,
    ]),
  );
  const cut: Record<OutsideReach, readonly string[]> = {
    'api-server': apiServer.flatMap((each) => bothWays(each, DROP)),
    'all-but-probes': [...probes, ...bothWays({}, DROP)],
    all: bothWays({}, DROP),
  };
  const known = departed.length === 0 ? [] : [...machine, ...neighbours];
  return table([
    ...chains,
    `-A ${IN} -i lo -j RETURN`,
    `-A ${OUT} -o lo -j RETURN`,
    ...peers.flatMap((host) => bothWays({ host }, 'RETURN')),
    ...(reach === undefined ? [] : cut[reach]),
    ...known.map((host) => `-A ${IN} -s ${host} -j RETURN`),
    // Only a cluster's administrator can read its pod network. The usual ones are a /16, or a part
    // of one, and Services have another range.
    ...departed.map((host) => `-A ${IN} -s ${host}/16 -j DROP`),
  ]);
}

function bothWays({ host, port }: Destination, target: string): readonly string[] {
  const match = (side: 's' | 'd'): string =>
    (host ? ` -${side} ${host}` : '') + (port ? ` -p tcp --${side}port ${port}` : '');
  return [`-A ${IN}${match('s')} -j ${target}`, `-A ${OUT}${match('d')} -j ${target}`];
}

function table(lines: readonly string[]): string {
  return ['*filter', ...lines, 'COMMIT', ''].join('\n');
}

/** Reads the output of `iptables-save -c`. */
export function droppedOutside(saved: string): number {
  return Number(
    new RegExp(String.raw`^\[(\d+):\d+\] -A ${DROP} -j DROP$`, 'm').exec(saved)?.[1] ?? 0,
  );
}

/** The ports to which the kubelet connects for the probes of a pod. */
export function probePortsOf({ spec }: Pod): readonly number[] {
  const ports = [...spec.containers, ...(spec.initContainers ?? [])].flatMap((container) =>
    [container.startupProbe, container.readinessProbe, container.livenessProbe].flatMap((probe) => {
      const { port } = probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc ?? {};
      if (typeof port !== 'string') return port ?? [];
      return container.ports?.find(({ name }) => name === port)?.containerPort ?? [];
    }),
  );
  return [...new Set(ports)];
}

/** Reads the gateways of `/proc/net/route`. Most network plugins send probes from such an address. */
export function gatewaysIn(routes: string): readonly string[] {
  const fields = routes.split('\n').map((line) => line.split(/\s+/)[2] ?? '');
  const gateways = fields.filter((hex) => /^[\dA-F]{8}$/.test(hex) && hex !== '00000000');
  return [...new Set(gateways)].map((hex) => [...Buffer.from(hex, 'hex')].reverse().join('.'));
}

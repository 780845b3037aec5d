// The node through which clients reach a Service, as the pod of an application does.

import { createRealClock, sleep } from '../../../../base/clock.ts';
import { InputError } from '../../../../base/errors.ts';
import type { Address } from '../../../types.ts';
import type { Pod } from '../pods.ts';
import { awaitOwnPod, type OwnPodParts } from './await-own-pod.ts';
import { clientWorkload } from './own-pods.ts';

interface Service {
  readonly metadata: { readonly name: string };
  readonly spec: {
    readonly clusterIP?: string;
    readonly ports?: readonly { readonly port: number; readonly targetPort?: number | string }[];
  };
}

interface EndpointSlice {
  readonly endpoints: readonly { readonly addresses: readonly string[] }[] | null;
}

/** The Service of a primary has no endpoint until one has been elected and labelled. */
const ENDPOINT = { limitMs: 60_000, pollMs: 500 };

export interface ClientPod {
  readonly pod: Pod;
  /** By the port of the servers. A port that the Service lacks refuses connections. */
  readonly targets: ReadonlyMap<number, Address>;
}

/** The first of `ports` is the one that clients need. */
export async function startClientPod(
  name: string,
  servers: readonly Pod[],
  ports: readonly number[],
  parts: OwnPodParts,
): Promise<ClientPod> {
  const { namespace, image } = parts;
  const services = await namespace.kubectl.list<Service>('services');
  const targets = serviceTargets(name, services, servers[0] as Pod, ports);
  await namespace.create('the pod of the clients', clientWorkload(image));
  const pod = await awaitOwnPod('ordeal-client-0', parts);
  await requireEndpoint(name, servers, parts);
  return { pod, targets };
}

/** Clients of another database would pass every fault, because none would concern them. */
async function requireEndpoint(
  name: string,
  servers: readonly Pod[],
  { namespace, signal }: OwnPodParts,
): Promise<void> {
  const clock = createRealClock();
  const deadline = clock.now() + ENDPOINT.limitMs * 1e6;
  const selector = `--selector=kubernetes.io/service-name=${name}`;
  for (;;) {
    const slices = await namespace.kubectl.list<EndpointSlice>(
      'endpointslices.discovery.k8s.io',
      selector,
    );
    const addresses = slices
      .flatMap(({ endpoints }) => endpoints ?? [])
      .flatMap((each) => each.addresses);
    const isServer = (address: string): boolean =>
      servers.some(({ status }) => status.podIP === address);
    if (addresses.some(isServer)) return;
    signal.throwIfAborted();
    if (addresses.length > 0 || clock.now() >= deadline) {
      throw new InputError({
        message: `the Service ${name} leads to none of the selected pods`,
        hint: 'correct kubernetes.service or selector; the Service of a proxy is not supported',
      });
    }
    await sleep(clock, ENDPOINT.pollMs, signal);
  }
}

export function serviceTargets(
  name: string,
  services: readonly Service[],
  { spec }: Pod,
  ports: readonly number[],
): ClientPod['targets'] {
  const service = services.find(({ metadata }) => metadata.name === name);
  if (service === undefined) {
    const names = services.map(({ metadata }) => metadata.name).join(', ') || 'none';
    const hint = `correct kubernetes.service; Services found: ${names}`;
    throw new InputError({ message: `there is no Service ${name}`, hint });
  }
  const { clusterIP = 'None', ports: offered = [] } = service.spec;
  const host = clusterIP === 'None' ? name : clusterIP;
  const declared = spec.containers.flatMap((container) => container.ports ?? []);
  const numberOf = (target: number | string): number | undefined =>
    typeof target === 'number'
      ? target
      : declared.find((each) => each.name === target)?.containerPort;
  const targets = new Map<number, Address>();
  for (const { port, targetPort = port } of offered) {
    const target = numberOf(targetPort) ?? port;
    // Nothing translates the ports of a headless Service.
    if (ports.includes(target)) targets.set(target, { host, port: host === name ? target : port });
  }
  if (targets.has(ports[0] as number)) return targets;
  throw new InputError({
    message: `the Service ${name} does not lead to port ${ports[0]} of the pods`,
    hint: 'correct kubernetes.service, or the first of kubernetes.ports',
  });
}

// The node through which clients reach a Service, as the pod of an application does.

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

export interface ClientPod {
  readonly pod: Pod;
  /** By the port of the servers. A port that the Service lacks refuses connections. */
  readonly targets: ReadonlyMap<number, Address>;
}

/** `server` is any pod behind the Service, and the first of `ports` is the one that clients need. */
export async function startClientPod(
  name: string,
  server: Pod,
  ports: readonly number[],
  parts: OwnPodParts,
): Promise<ClientPod> {
  const { namespace, image } = parts;
  const services = await namespace.kubectl.list<Service>('services');
  const targets = serviceTargets(name, services, server, ports);
  await namespace.create('the pod of the clients', clientWorkload(image));
  return { pod: await awaitOwnPod('ordeal-client-0', parts), targets };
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

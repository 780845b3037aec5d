// Presents each container of a namespace as a Compose service, so that the servers' facts apply to it.

import { ComposeValue } from '../compose/files/compose-value.ts';
import { Findings } from '../compose/files/findings.ts';
import type { ComposeService } from '../compose/types.ts';
import { expandReferences, type Inputs, mountedFiles, variablesOf } from './container-inputs.ts';
import { type ContainerSpec, hasLabels, type NamespaceContent, type PodObject } from './objects.ts';
import { type Workload, workloadsIn } from './workloads.ts';

export interface PodContainer {
  readonly workload: Workload;
  readonly pod: PodObject;
  readonly spec: ContainerSpec;
  readonly variables: Inputs;
  readonly files: Inputs;
  readonly service: ComposeService;
}

/** Without init containers. The containers of a workload are in the order of their pods. */
export function containersIn(content: NamespaceContent): readonly PodContainer[] {
  const copies = new Map<string, number>();
  return workloadsIn(content).flatMap((workload) =>
    workload.pods.flatMap((pod) =>
      pod.spec.containers.map((spec) => {
        // Only their own names distinguish the parts of a pod, such as `redis` and `sentinel`.
        const stem = pod.spec.containers.length > 1 ? spec.name : workload.name;
        const copy = copies.get(stem) ?? 0;
        copies.set(stem, copy + 1);
        // An init container often copies the server's config file from a ConfigMap to a shared volume.
        const files = new Map(
          [...(pod.spec.initContainers ?? []), spec].flatMap((each) => [
            ...mountedFiles(each, pod, content),
          ]),
        );
        const parts = { workload, pod, spec, files, variables: variablesOf(spec, pod, content) };
        return { ...parts, service: serviceOf(`${stem}-${copy}`, parts, content) };
      }),
    ),
  );
}

function serviceOf(
  name: string,
  { pod, spec, variables, files }: Omit<PodContainer, 'service'>,
  content: NamespaceContent,
): ComposeService {
  const expand = (words: readonly string[]): readonly string[] =>
    words.map((word) => expandReferences(word, variables));
  const healthcheck = spec.readinessProbe?.exec?.command;
  const ports = portsOf(spec, pod, content);
  return {
    ...{ name, ports, replicas: 1, at: positionOf(name), hostname: pod.metadata.name },
    ...{ aliases: [], grantedTargets: [], restartPolicy: null, healthTiming: {}, after: [] },
    fixedAddresses: pod.status?.podIP === undefined ? [] : [pod.status.podIP],
    job: { isJob: false },
    process: {
      name,
      sources: [{ kind: 'image', name: spec.image }],
      args: expand(spec.args ?? []),
      env: textsOf(variables),
      files: textsOf(files),
      stop: { signal: 'SIGTERM', graceMs: 0 },
      ...(healthcheck && { healthcheck }),
      container: {
        ...(spec.command && { entrypoint: expand(spec.command) }),
        ...{ capAdd: [], capDrop: [], ulimits: [], tmpfs: {} },
        mounts: (spec.volumeMounts ?? []).map((each) => ({
          target: each.mountPath,
          volume: each.name,
        })),
      },
    },
  };
}

function textsOf(inputs: Inputs): Readonly<Record<string, string>> {
  return Object.fromEntries([...inputs].map(([key, { text }]) => [key, text]));
}

/** A pod has none of the fields of a Compose file. */
function positionOf(name: string): ComposeValue {
  const origin = { folder: '/', environment: {}, findings: new Findings() };
  const place = `container ${name}`;
  return new ComposeValue({ origin, key: name, place, keyPlace: place, tag: null, content: null });
}

/** Those that it declares. Without any, those that a Service or its probe uses. */
function portsOf(
  spec: ContainerSpec,
  pod: PodObject,
  content: NamespaceContent,
): readonly number[] {
  const declared = (spec.ports ?? []).filter(isTcp).map(({ containerPort }) => containerPort);
  if (declared.length > 0) return [...new Set(declared)];
  const { httpGet, tcpSocket } = spec.readinessProbe ?? {};
  const served = pod.spec.containers[0] === spec ? servedPorts(pod, content) : [];
  const ofOthers = pod.spec.containers.flatMap(({ ports = [] }) => ports);
  return [...new Set([...served, (tcpSocket ?? httpGet)?.port])]
    .filter((port) => typeof port === 'number')
    .filter((port) => ofOthers.every(({ containerPort }) => containerPort !== port));
}

function isTcp({ protocol = 'TCP' }: { readonly protocol?: string }): boolean {
  return protocol === 'TCP';
}

/** The pod's ports that Services lead to. Headless Services are last, because peers use them. */
export function servedPorts(pod: PodObject, { services }: NamespaceContent): readonly number[] {
  return services
    .filter(({ spec }) => spec.selector !== undefined && hasLabels(pod, spec.selector))
    .toSorted((a, b) => Number(a.spec.clusterIP === 'None') - Number(b.spec.clusterIP === 'None'))
    .flatMap(({ spec }) => (spec.ports ?? []).filter(isTcp))
    .flatMap(({ port, targetPort = port }) => portNumber(pod, targetPort) ?? []);
}

export function portNumber({ spec }: PodObject, port: number | string): number | undefined {
  if (typeof port === 'number') return port;
  return spec.containers.flatMap(({ ports = [] }) => ports).find(({ name }) => name === port)
    ?.containerPort;
}

// The config that `ordeal init` writes for the pods of a deployment.

import { type Json, type JsonObject, objectIn } from '../../base/json.ts';
import { count, sentenceList } from '../../base/text.ts';
import { draftClient, draftLeadership, withGroupSettings } from '../compose/draft/draft-client.ts';
import { draftGroups, type GroupDraft } from '../compose/draft/draft-groups.ts';
import { predictFindings } from '../compose/draft/predict-findings.ts';
import type { FoundCluster } from '../compose/recognize/find-cluster.ts';
import { serverPorts } from '../compose/recognize/server-ports.ts';
import { isReplicated } from '../compose/recognize/servers.ts';
import {
  type AskPort,
  type ConfigDraft,
  configText,
  groupLines,
  guidanceWithoutClient,
  withoutFailover,
} from '../draft-config.ts';
import { type DraftFields, fieldLines } from '../draft-fields.ts';
import { type ChosenNodes, chooseNodes } from './choose-nodes.ts';
import { chooseSelector } from './choose-selector.ts';
import { draftLogin } from './draft-login.ts';
import { defaultContainer, hasLabels, type NamespaceContent } from './objects.ts';
import { containersIn, type PodContainer, portNumber, servedPorts } from './pod-containers.ts';
import { hasClaim, workloadNotes, workloadsOf } from './workload-notes.ts';
import { titleOf } from './workloads.ts';

export interface PodDraftRequest {
  readonly system: string;
  readonly context: string;
  readonly deploy: string;
  readonly hostPID: boolean;
  readonly agentImage: string | null;
  /** Null if the default is long enough. */
  readonly startWithin: string | null;
  readonly askPort: AskPort;
}

const WITHOUT_HOST_PID =
  'With hostPID: false, a kill is a forced deletion of the pod, and crashes and pauses are a gap. To test them, set hostPID: true. Ordeal then runs a pod on each machine that can see and signal all of its processes.';
const WITHOUT_BOOTSTRAP =
  'Ordeal cannot bootstrap pods after an outage, so the deployment must recover from a lost quorum by itself. If that needs an operator, add the step as afterOutage.run: see docs/reference/recovery.md.';
/** Such a Service belongs to one pod, or to the replicas. */
const NOT_PRIMARY = /pod-name|pod-index|replica|slave|standby|secondary|read\b|-ro\b/;

export async function draftPods(
  content: NamespaceContent,
  request: PodDraftRequest,
): Promise<ConfigDraft> {
  const containers = containersIn(content);
  const chosen = chooseNodes(containers);
  const { nodes, group } = chosen;
  const server = group.server?.client && group.server;
  const members = nodes.map(({ service }) => service);
  const all = containers.map(({ service }) => service);
  const titles = sentenceList(workloadsOf(nodes).map(titleOf));
  const known = portsOf(chosen, content);
  const ports = known.length > 0 ? known : [await request.askPort(titles)];
  const { fields = [], notes = [] } = server
    ? draftClient(server, members, all, {
        login: draftLogin(server, nodes, containers, content),
        reachable: members,
        hasFixedStart: true,
      })
    : {};
  const hasReplicas = isReplicated(members);
  const cluster: FoundCluster = {
    ...{ groups: [{ ...group, elector: undefined }], clientServices: [], hasApplication: false },
    client: server?.name ?? null,
  };
  const groups = groupsOf(cluster, nodes);
  const drafted = withGroupSettings(
    groups,
    forPods(hasReplicas ? fields : withoutFailover(fields), chosen),
  );
  const { startWithin } = request;
  const lines = [
    'kubernetes:',
    ...blockLines(nodes, ports, content, request).map((line) => `  ${line}`),
    ...groupLines(drafted.groups, server !== undefined),
    ...fieldLines([
      ...(hasReplicas && groups.size === 0 ? draftLeadership(cluster) : []),
      ...drafted.fields,
      ...(startWithin === null
        ? []
        : [{ comment: 'The first deployment was slow.', values: { startWithin } }]),
    ]),
  ];
  const guidance = server ? '' : guidanceWithoutClient(hasReplicas, groups.size > 0);
  return {
    ...{ name: 'ordeal.yaml', system: request.system, hasClient: server !== undefined },
    isCluster: hasReplicas,
    guide: 'clusters/kubernetes.md',
    shortensDetectors: fields.some(({ values }) => 'failureDetectors' in values),
    seen: `${titles} with ${count(nodes.length, 'pod')}${group.server ? ` of ${group.server.title}` : ''}`,
    text: configText(request.system, lines, guidance),
    notes: [
      ...(known.length > 0
        ? []
        : [`The pods declare no port. Check that ${ports} is the right one.`]),
      ...workloadNotes(nodes, containers),
      ...(request.hostPID ? [] : [WITHOUT_HOST_PID]),
      ...(fields.some(({ values }) => hasBootstrap(values)) ? [WITHOUT_BOOTSTRAP] : []),
      ...notes,
      ...(server ? predictFindings(server, members, all, fields, ['power']) : []),
    ],
  };
}

/** The clients' port is first. */
function portsOf({ nodes, group: { server } }: ChosenNodes, content: NamespaceContent): number[] {
  const node = nodes.find(({ service }) => service.ports.length > 0) ?? nodes[0];
  if (node === undefined) return [];
  const { service, pod, spec } = node;
  // The containers of a pod often mount each other's config files, which name the wrong ports.
  const ofSidecars = pod.spec.containers
    .flatMap((each) => (each === spec ? [] : (each.ports ?? [])))
    .map(({ containerPort }) => containerPort);
  const ports = [...(server ? serverPorts(server, service) : []), ...service.ports].filter(
    (port) => service.ports.includes(port) || !ofSidecars.includes(port),
  );
  const preferred = server ? Object.values(server.ports).slice(0, 1) : servedPorts(pod, content);
  const first = preferred.filter((port) => ports.includes(port));
  return [...new Set([...first, ...ports])].filter((port) => !server?.peers?.includes(port));
}

function blockLines(
  nodes: readonly PodContainer[],
  ports: readonly number[],
  content: NamespaceContent,
  { context, deploy, hostPID, agentImage }: PodDraftRequest,
): readonly string[] {
  const names = new Set(nodes.map(({ spec }) => spec.name));
  const [container] = names;
  const needsContainer = nodes.some(
    ({ pod, spec }) => pod.spec.containers.length > 1 || spec.name !== defaultContainer(pod),
  );
  const service = primaryService(nodes, ports[0], content);
  return fieldLines([
    { comment: '', values: { context } },
    { comment: 'Each cluster is a new namespace, which this command fills.', values: { deploy } },
    {
      comment: 'The pods to inject faults into. In the order of their names, they are n1, n2 …',
      values: {
        selector: chooseSelector(nodes, content),
        count: nodes.length,
        ...(container !== undefined && needsContainer && names.size === 1 && { container }),
        ports: [...ports],
        ...(agentImage !== null && { agentImage }),
      },
    },
    {
      comment: `${hostPID ? 'Permits' : 'Crashes and pauses need true, which permits'} a pod on each machine that can see and signal all of its processes.`,
      values: { hostPID },
    },
    ...(service === undefined
      ? []
      : [
          { comment: 'To connect clients through the Service of the primary:', values: {} },
          { comment: `service: ${service}`, values: {} },
        ]),
  ]);
}

/** It selects one of several nodes, or has no selector because the servers maintain its endpoints. */
function primaryService(
  nodes: readonly PodContainer[],
  port: number | undefined,
  { services }: NamespaceContent,
): string | undefined {
  return services.find(({ metadata, spec: { selector, clusterIP, ports = [] } }) => {
    const selected = nodes.filter(({ pod }) => hasLabels(pod, selector ?? {}));
    const [first] = selected;
    return (
      first !== undefined &&
      nodes.length > 1 &&
      clusterIP !== 'None' &&
      (selector === undefined || selected.length === 1) &&
      !NOT_PRIMARY.test(JSON.stringify([metadata.name, selector])) &&
      ports.some((each) => portNumber(first.pod, each.targetPort ?? each.port) === port)
    );
  })?.metadata.name;
}

/** Empty unless some nodes are witnesses or do not vote. */
function groupsOf(
  cluster: FoundCluster,
  nodes: readonly PodContainer[],
): ReadonlyMap<string, GroupDraft> {
  const names = nodes.map(({ service }) => service.name);
  const ids = (some: readonly string[]): readonly string[] =>
    names.flatMap((name, index) => (some.includes(name) ? `n${index + 1}` : []));
  const drafts = draftGroups({ services: new Map() }, cluster, names);
  return new Map(
    [...drafts].map(([name, draft]) => [
      name,
      {
        ...draft,
        nodes: ids(draft.nodes),
        ...(draft.voters && { voters: ids(draft.voters) }),
        ...(draft.witnesses && { witnesses: ids(draft.witnesses) }),
      },
    ]),
  );
}

/** That step of a client restarts a server with other arguments. */
function hasBootstrap(values: JsonObject): boolean {
  return 'bootstrap' in objectIn(values['client']);
}

/**
 * A pod's only storage fault is the loss of its claim. A server's `startWithin` does not allow for
 * the deploy command, and would let one failed start end a gate.
 */
function forPods(fields: DraftFields, { nodes, group }: ChosenNodes): DraftFields {
  const forgets = (disks: Json | undefined): boolean => Object(disks).forgotten === 'minority';
  const mayReturnEmpty =
    group.traits?.rejoinsEmpty === true || fields.some(({ values }) => forgets(values['disks']));
  const wipe = {
    comment: 'A replica that has lost its volume claim copies the data from its peers.',
    values: { disks: { forgotten: 'minority' } },
  };
  return [
    ...fields.flatMap(({ comment, values }) => {
      const { disks: _, startWithin: __, ...kept } = values;
      if (hasBootstrap(values)) {
        const { bootstrap: _, ...client } = objectIn(values['client']);
        return { comment, values: { ...kept, client } };
      }
      const isEmptied = Object.keys(kept).length === 0 && Object.keys(values).length > 0;
      return isEmptied ? [] : { comment, values: kept };
    }),
    ...(mayReturnEmpty && nodes.length > 2 && nodes.every(hasClaim) ? [wipe] : []),
  ];
}

// Deploys pods into a fresh namespace for each cluster, attaches to them, and deletes the namespace.

import { InputError } from '../../../../base/errors.ts';
import { START_WITHIN_MS } from '../../../../base/start-limit.ts';
import { wrapCluster } from '../../../abilities/wrap-cluster.ts';
import type { PodDeployment } from '../../../attachment.ts';
import { Kubectl } from '../../../host/kubectl.ts';
import type { Cluster, ClusterSpec } from '../../../types.ts';
import type { AttachBackend } from '../../backend.ts';
import {
  checkRights,
  DEPLOYMENT_RIGHTS,
  NAMESPACE_RIGHTS,
  OPTIONAL_RIGHTS,
  roleLines,
} from '../permissions.ts';
import { PodApi } from '../pod-api.ts';
import { attachTo, commandsOf } from '../pod-backend.ts';
import type { PodMember } from '../pod-cluster.ts';
import { choosePods, controllerOf, isLive, type Needs, type Pod, type Workload } from '../pods.ts';
import { deploymentCapabilities, MACHINE_FAULT, NO_SIGNALS } from './capabilities.ts';
import { retentionWarnings } from './claims.ts';
import { startClientPod } from './client-pod.ts';
import { definitionsOf } from './definitions.ts';
import { filledCommand } from './deploy-command.ts';
import { type Deployed, deployPods } from './deploy-pods.ts';
import { OwnNamespace } from './own-namespace.ts';
import { CLIENT_SELECTOR, ROLE_LABEL } from './own-pods.ts';
import { PodSignals } from './pod-signals.ts';

const RIGHTS_HINT = '`ordeal run --dry-run` prints a ClusterRole with the rights that a run needs';
const SELECTOR_HINT = 'correct selector or count; they must select all pods of the servers';

export function deploymentBackend(deployment: PodDeployment): AttachBackend {
  const { context } = deployment;
  return {
    otherwise: MACHINE_FAULT,
    capabilities: async () => deploymentCapabilities(deployment),
    describe: async (_nodes, needs) => [...describe(deployment, needs)],
    async start(spec, signal) {
      const kubectl = new Kubectl([`--context=${context}`]);
      await checkRights(kubectl, NAMESPACE_RIGHTS, {
        context,
        where: 'in its cluster',
        hint: RIGHTS_HINT,
      });
      signal.throwIfAborted();
      const namespace = await OwnNamespace.create(context, spec.runId);
      try {
        const cluster = await startIn(namespace, deployment, spec, signal);
        const stop = async (): Promise<readonly string[]> => [
          ...(await cluster.stop()),
          ...(await namespace.remove()),
        ];
        let stopped: Promise<readonly string[]> | undefined;
        return wrapCluster(cluster, { stop: () => (stopped ??= stop()) });
      } catch (error) {
        for (const text of await namespace.remove())
          spec.onWarning?.({ code: 'not-removed', text });
        throw error;
      }
    },
  };
}

function apiOf(deployment: PodDeployment, namespace: string, selector: string): PodApi {
  return new PodApi({ ...deployment, kind: 'kubernetes', namespace, selector });
}

async function startIn(
  namespace: OwnNamespace,
  deployment: PodDeployment,
  spec: ClusterSpec,
  signal: AbortSignal,
): Promise<Cluster> {
  const { context, selector, service, hostPID, agentImage: image, ports } = deployment;
  const { nodes, needs = [], startWithinMs: limitMs = START_WITHIN_MS } = spec;
  const where = 'in its new namespaces';
  await checkRights(namespace.kubectl, DEPLOYMENT_RIGHTS, { context, where, hint: RIGHTS_HINT });
  // A chart may give its Jobs the labels of its servers.
  const api = apiOf(deployment, namespace.name, `${selector},!job-name,!${ROLE_LABEL}`);
  const count = nodes.length - (service === undefined ? 0 : 1);
  const deployed = await deploy(namespace, deployment, { api, count, spec, limitMs, signal });
  const pods = choosePods(await api.list(), { ...api.attachment, selector }, count, needs);
  requireWholeWorkloads(pods, deployed);
  for (const text of await retentionWarnings(namespace))
    spec.onWarning?.({ code: 'volumes-retained', text });
  const parts = { namespace, image, limitMs, signal };
  const members: PodMember[] = pods.map((pod) => ({ pod, api }));
  if (service !== undefined) {
    const client = await startClientPod(service, pods, Object.values(ports), parts);
    const { container: _, ...rest } = deployment;
    members.push({ ...client, api: apiOf(rest, namespace.name, CLIENT_SELECTOR) });
  }
  const isSignalled = (['kill', 'pause', 'crash-in-place'] as const).some((each) =>
    needs.includes(each),
  );
  if (isSignalled && !hostPID) {
    const text = `${NO_SIGNALS.reason}; ${NO_SIGNALS.remedy}`;
    spec.onWarning?.({ code: 'signals-unavailable', text });
  }
  const signals = isSignalled && hostPID ? new PodSignals(parts) : undefined;
  const { secrets, workloads } = deployed;
  const definitions = await definitionsOf(namespace, pods, spec.secrets);
  const own = { namespace, signals, workloads, definitions };
  const neighbours = deployed.pods.filter((each) => !pods.some(isSame(each)));
  const untargeted = new Set(neighbours.map((pod) => controllerOf(pod)?.name ?? pod.metadata.name));
  if (untargeted.size > 0 && needs.length > 0) {
    const text = `no fault targets the pods of ${[...untargeted].join(', ')}, which the selector leaves out`;
    spec.onWarning?.({ code: 'service-untested', text });
  }
  return await attachTo(
    { api, spec: { ...spec, startWithinMs: limitMs }, members, secrets, signal, own },
    neighbours,
  );
}

interface DeployParts {
  readonly api: PodApi;
  readonly count: number;
  readonly spec: ClusterSpec;
  readonly limitMs: number;
  readonly signal: AbortSignal;
}

function deploy(
  namespace: OwnNamespace,
  deployment: PodDeployment,
  { api, count, spec, limitMs, signal }: DeployParts,
): Promise<Deployed> {
  let shown: string | undefined;
  let problem: string | undefined;
  return deployPods(namespace, deployment, {
    ...{ limitMs, signal, secrets: spec.secrets },
    onWait(name, why) {
      problem = why;
      if (name === shown) return;
      shown = name;
      spec.onStartWait?.([
        { node: spec.nodes[0] as string, name, look: () => ({ problem, limitMs }) },
      ]);
    },
    async whyIncomplete({ pods, workloads }) {
      // Only an operator adds pods later. Otherwise `choosePods` reports a wrong number at once.
      if (!mayHaveOperator(pods, workloads)) return undefined;
      const found = (await api.list()).filter(isLive).length;
      if (found >= count) return undefined;
      return `selector ${deployment.selector}: expected ${count} pods, found ${found}`;
    },
  });
}

/** Not if the deploy command itself has created a StatefulSet, and every pod has a plain workload. */
function mayHaveOperator(pods: readonly Pod[], workloads: readonly Workload[]): boolean {
  const sets = workloads.filter(({ kind }) => kind === 'StatefulSet');
  return (
    sets.length === 0 ||
    sets.some(({ metadata }) => metadata.ownerReferences !== undefined) ||
    pods.some((pod) => !workloads.some(({ metadata }) => metadata.uid === controllerOf(pod)?.uid))
  );
}

function isSame({ metadata: { uid } }: Pod): (other: Pod) => boolean {
  return ({ metadata }) => metadata.uid === uid;
}

/** Faults on a part of a StatefulSet would leave its quorum untouched, and test far less than they say. */
function requireWholeWorkloads(pods: readonly Pod[], deployed: Deployed): void {
  const controllers = pods.flatMap((pod) => controllerOf(pod)?.uid ?? []);
  const others = deployed.pods.filter(
    (each) => controllers.includes(controllerOf(each)?.uid ?? '') && !pods.some(isSame(each)),
  );
  if (others[0] === undefined) return;
  const { kind, name } = controllerOf(others[0]) ?? {};
  const names = others.map(({ metadata }) => metadata.name).join(', ');
  throw new InputError({
    message: `the selector leaves out ${names} of the ${kind} ${name}`,
    hint: SELECTOR_HINT,
  });
}

function* describe(deployment: PodDeployment, needs: Needs): Iterable<string> {
  const { context, deploy, selector, service, hostPID } = deployment;
  yield `for each cluster: create a namespace in context ${context}, and delete it afterwards`;
  yield `deploy: ${filledCommand(deploy, context, 'NAMESPACE')}`;
  yield `the nodes are the pods of the selector ${selector}`;
  if (service !== undefined)
    yield `clients connect from a pod of Ordeal's to the Service ${service}`;
  yield* commandsOf(apiOf(deployment, 'NAMESPACE', selector), needs);
  yield 'a finalizer keeps a deleted pod from being replaced until its fault is healed';
  if (hostPID) yield 'signals: one pod on each machine, with hostPID and only CAP_KILL';
  yield 'the rights that a run needs, besides those of the deploy command:';
  for (const line of roleLines([...NAMESPACE_RIGHTS, ...DEPLOYMENT_RIGHTS, ...OPTIONAL_RIGHTS]))
    yield `  ${line}`;
  yield 'the last rule is optional; without it, a resumed sweep cannot compare all deployed objects';
}

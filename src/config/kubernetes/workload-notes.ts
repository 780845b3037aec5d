// The notes in which `ordeal init` reports what limits a test of the chosen pods.

import { sentenceList } from '../../base/text.ts';
import { isWitness } from '../compose/recognize/cluster-parts.ts';
import { defaultContainer } from './objects.ts';
import type { PodContainer } from './pod-containers.ts';
import { titleOf, type Workload } from './workloads.ts';

export function hasClaim({ pod, spec }: PodContainer): boolean {
  return (pod.spec.volumes ?? []).some(
    ({ name, persistentVolumeClaim }) =>
      persistentVolumeClaim !== undefined && spec.volumeMounts?.some((each) => each.name === name),
  );
}

export function workloadsOf(containers: readonly PodContainer[]): readonly Workload[] {
  return [...new Set(containers.map(({ workload }) => workload))];
}

export function workloadNotes(
  nodes: readonly PodContainer[],
  all: readonly PodContainer[],
): readonly string[] {
  const chosen = workloadsOf(nodes);
  const note = (some: readonly Workload[], text: (titles: string) => string): readonly string[] =>
    some.length === 0 ? [] : [text(sentenceList(some.map(titleOf)))];
  const isOrdered = ({ kind, pods, controller }: Workload): boolean =>
    kind === 'StatefulSet' &&
    pods.length > 1 &&
    controller?.spec.podManagementPolicy !== 'Parallel';
  const hasOneName = new Set(nodes.map(({ spec }) => spec.name)).size === 1;
  const [operator] = chosen.flatMap((each) => each.operator ?? []);
  return [
    ...note(
      nodes.length === 1 ? chosen : [],
      (titles) =>
        `Nothing can fail over, because ${titles} has one pod. Many charts need a value that turns on replication; set it, and run init again with --force.`,
    ),
    ...note(
      workloadsOf(nodes.filter((each) => !hasClaim(each) && !isWitness(each.service))),
      (titles) =>
        `The server has no volume claim in ${titles}, so a deleted pod loses its data. Expect lost writes when several pods are replaced.`,
    ),
    ...note(
      workloadsOf(
        nodes.filter(({ pod, spec }) => !hasOneName && spec.name !== defaultContainer(pod)),
      ),
      (titles) =>
        `The server is not the default container in ${titles}, and the nodes' containers have different names, so runs would read the log and the exits of a sidecar. Name the server in the pods' annotation kubectl.kubernetes.io/default-container.`,
    ),
    ...note(
      chosen.filter(isOrdered),
      (titles) =>
        `With podManagementPolicy: OrderedReady in ${titles}, a pod that stays down blocks the return of later ones, so some scenarios cannot be reached. Parallel permits them.`,
    ),
    ...note(
      chosen.filter(({ kind }) => kind === 'Deployment'),
      (titles) =>
        `A deleted pod of ${titles} is replaced at once, so the scenarios in which a node stays down cannot be reached.`,
    ),
    ...note(
      chosen.filter(({ pods }) => pods.some(({ spec }) => spec.hostNetwork)),
      (titles) => `Runs refuse network faults until you turn off hostNetwork in ${titles}.`,
    ),
    ...note(
      workloadsOf(all).filter((each) => !chosen.includes(each)),
      (titles) => `The pods of ${titles} are not nodes, so Ordeal injects no faults into them.`,
    ),
    ...(operator === undefined
      ? []
      : [
          `An operator manages these pods through its ${operator} resource. Support for operators is experimental: check the selector, the count, the login and automaticFailover.`,
        ]),
  ];
}

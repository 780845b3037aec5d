// Finds a label selector that matches exactly the nodes' pods, in every namespace and after a failover.

import { InputError } from '../../base/errors.ts';
import type { NamespaceContent, PodObject } from './objects.ts';
import type { PodContainer } from './pod-containers.ts';

const POD_NAME = 'statefulset.kubernetes.io/pod-name';
/** The values of these labels change with a pod's role, or with the next version of the deployment. */
const CHANGING_KEY =
  /role|leader|master|primary|active|state$|status|hash|revision|version|chart$|u?uid/i;
const ROLE = /^(primary|master|leader|replica|slave|standby|secondary|follower|true|false)$/i;

interface Term {
  readonly key: string;
  readonly values: readonly string[];
}

export function chooseSelector(nodes: readonly PodContainer[], content: NamespaceContent): string {
  const pods = nodes.map(({ pod }) => pod);
  const terms = Object.keys(pods[0]?.metadata.labels ?? {})
    .filter((key) => pods.every(({ metadata }) => metadata.labels?.[key] !== undefined))
    .map((key) => ({ key, values: [...new Set(pods.map((pod) => labelOf(pod, key)))] }))
    .filter(({ key, values }) => [key, ...values].every((text) => !text.includes(content.name)));
  // A controller loses a pod if a label of its own selector changes, so those are stable.
  const isSelecting = ({ key }: Term): boolean =>
    key !== 'pod-template-hash' &&
    nodes.every(({ workload }) => key in (workload.controller?.spec.selector?.matchLabels ?? {}));
  const isStable = ({ key, values }: Term): boolean =>
    !CHANGING_KEY.test(key) && values.length === 1 && !ROLE.test(String(values));
  const chosen = terms.filter((term) => isSelecting(term) && term.values.length === 1);
  const spare = [
    ...terms.filter(isSelecting),
    ...terms.filter(isStable),
    ...terms.filter(({ key }) => key === POD_NAME),
  ];
  const strangers = (some: readonly Term[]): readonly PodObject[] =>
    content.pods.filter(
      (pod) =>
        !pods.includes(pod) && some.every(({ key, values }) => values.includes(labelOf(pod, key))),
    );
  for (const term of spare) {
    if (chosen.length === 0 || strangers([...chosen, term]).length < strangers(chosen).length)
      chosen.push(term);
  }
  if (chosen.length > 0 && strangers(chosen).length === 0) return chosen.map(termText).join(',');
  throw new InputError({
    message: `no stable label selects exactly the pods ${pods.map(({ metadata }) => metadata.name).join(', ')}`,
    hint: 'give these pods a label that no other pod has, such as app: db, and run init again',
  });
}

/** A space is not valid in a label, so it stands for a missing one. */
function labelOf({ metadata }: PodObject, key: string): string {
  return metadata.labels?.[key] ?? ' ';
}

function termText({ key, values }: Term): string {
  return values.length === 1 ? `${key}=${values[0]}` : `${key} in (${values.join(',')})`;
}

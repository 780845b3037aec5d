// What Kubernetes and the servers have said about pods that are not ready, for error messages.

import { clip } from '../../../base/text.ts';
import type { Kubectl } from '../../host/kubectl.ts';
import type { Pod } from './pods.ts';

interface PodEvent {
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastTimestamp?: string | null;
  readonly involvedObject: { readonly kind: string; readonly name: string };
}

/** A message must fit on a screen. */
const SHOWN = { events: 6, logLines: 5, length: 300 };

/** The namespace's latest warnings, or else the latest events of these pods. Empty on a failure. */
export async function eventLines(
  kubectl: Kubectl,
  pods: readonly Pod[],
): Promise<readonly string[]> {
  const all = await kubectl.list<PodEvent>('events').catch(() => []);
  const isOwn = ({ involvedObject: { kind, name } }: PodEvent): boolean =>
    kind === 'Pod' && pods.some(({ metadata }) => metadata.name === name);
  // A controller that cannot create a pod, or a claim that is not bound, has the only explanation.
  const warnings = all.filter(
    (event) => event.type === 'Warning' && (isOwn(event) || event.involvedObject.kind !== 'Pod'),
  );
  const lines = (warnings.length > 0 ? warnings : all.filter(isOwn))
    .toSorted(byTime)
    .map((event) => `${event.involvedObject.kind} ${event.involvedObject.name}: ${textOf(event)}`);
  return [...new Set(lines)].slice(-SHOWN.events);
}

/** Undefined if there is none, or without the right to list events. */
export async function lastWarningOf(kubectl: Kubectl, pod: Pod): Promise<string | undefined> {
  const selector = `--field-selector=type=Warning,involvedObject.uid=${pod.metadata.uid}`;
  const warnings = await kubectl.list<PodEvent>('events', selector).catch(() => []);
  return warnings.toSorted(byTime).map(textOf).at(-1);
}

function byTime(a: PodEvent, b: PodEvent): number {
  return (a.lastTimestamp ?? '').localeCompare(b.lastTimestamp ?? '');
}

function textOf({ reason, message = '' }: PodEvent): string {
  return clip(`${reason}: ${message.trim().replace(/\s+/g, ' ')}`, SHOWN.length);
}

/** The last lines of the pod's first container that is not ready. */
export async function logLines(kubectl: Kubectl, pod: Pod): Promise<readonly string[]> {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
  const status = [...initContainerStatuses, ...containerStatuses].find(({ ready }) => !ready);
  if (status === undefined) return [];
  const { name } = pod.metadata;
  const words = ['logs', name, `--container=${status.name}`, `--tail=${SHOWN.logLines}`];
  const { stdout } = await kubectl.call(words);
  return (stdout.match(/.+/g) ?? []).map((line) => `${name} logged: ${line}`);
}

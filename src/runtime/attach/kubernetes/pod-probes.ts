// How long a pod's probes take to notice a change. The defaults are those of Kubernetes.

import type { Pod, Probe } from './pods.ts';

/** The longest time for which a readiness probe may not have passed, although its server is healthy. */
export function probeMsOf(pod: Pod): number {
  return longestMs(pod, 'readinessProbe', (each) => periodOf(each) * (each.successThreshold ?? 1));
}

/** The same for a container that has just begun. */
export function firstProbeMsOf(pod: Pod): number {
  const first = (each: Probe): number => (each.initialDelaySeconds ?? 0) + periodOf(each);
  return longestMs(pod, 'startupProbe', first) + longestMs(pod, 'readinessProbe', first);
}

/** The longest start that the pod's startup probes permit. */
export function startupMsOf(pod: Pod): number {
  return longestMs(pod, 'startupProbe', (each) => periodOf(each) * (each.failureThreshold ?? 3));
}

/** The longest time for which a pod stays ready, although its readiness probe fails. */
export function failureMsOf(pod: Pod): number {
  return longestMs(pod, 'readinessProbe', (each) => {
    const { failureThreshold = 3, timeoutSeconds = 1 } = each;
    return Math.max(periodOf(each), timeoutSeconds) * failureThreshold + timeoutSeconds;
  });
}

function periodOf({ periodSeconds = 10 }: Probe): number {
  return periodSeconds;
}

function longestMs(
  { spec: { containers, initContainers = [] } }: Pod,
  kind: 'startupProbe' | 'readinessProbe',
  secondsOf: (probe: Probe) => number,
): number {
  const probes = [...initContainers, ...containers].flatMap((each) => each[kind] ?? []);
  return Math.max(0, ...probes.map(secondsOf)) * 1_000;
}

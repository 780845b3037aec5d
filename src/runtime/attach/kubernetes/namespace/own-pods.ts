// The manifests of the pods that Ordeal adds to a namespace of its own.

import { NODE } from '../agent-container.ts';
import { SIGNAL_PROGRAM } from './signal-program.ts';

/** Ordeal's own pods have this label. */
export const ROLE_LABEL = 'dev.ordeal/role';
export const CLIENT_SELECTOR: string = `${ROLE_LABEL}=client`;

function podSpec(image: string, container: object, capabilities: readonly string[]): object {
  const securityContext = {
    allowPrivilegeEscalation: false,
    // Only root keeps an added capability.
    runAsUser: capabilities.length > 0 ? 0 : 65_534,
    capabilities: { drop: ['ALL'], add: capabilities },
  };
  return {
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    terminationGracePeriodSeconds: 1,
    containers: [
      { name: 'main', image, imagePullPolicy: 'IfNotPresent', securityContext, ...container },
    ],
  };
}

export function signalPod(name: string, image: string, machine: string): object {
  const container = { command: [...NODE, '-e', SIGNAL_PROGRAM], stdin: true };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { [ROLE_LABEL]: 'signals' } },
    spec: {
      ...podSpec(image, container, ['KILL']),
      ...{ hostPID: true, nodeName: machine, tolerations: [{ operator: 'Exists' }] },
      // A restarted program would not know what the first one had stopped.
      restartPolicy: 'Never',
    },
  };
}

/** The pod from which clients connect to a Service. As a StatefulSet, it takes faults like any node. */
export function clientWorkload(image: string): object {
  const labels = { [ROLE_LABEL]: 'client' };
  const idle = "process.on('SIGTERM', () => process.exit(0)); setInterval(() => {}, 1e9)";
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'ordeal-client', labels },
    spec: {
      serviceName: 'ordeal-client',
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: podSpec(image, { command: [...NODE, '-e', idle] }, []),
      },
    },
  };
}

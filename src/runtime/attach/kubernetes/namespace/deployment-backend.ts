// Deploys pods into a fresh namespace for each cluster, attaches to them, and deletes the namespace.

import { START_WITHIN_MS } from '../../../../base/start-limit.ts';
import { wrapCluster } from '../../../abilities/wrap-cluster.ts';
import type { PodDeployment } from '../../../attachment.ts';
import type { AttachBackend } from '../../backend.ts';
import { podBackend } from '../pod-backend.ts';
import { secretValue } from '../pod-secrets.ts';
import { deployPods } from './deploy-pods.ts';
import { OwnNamespace } from './own-namespace.ts';

export function deploymentBackend(deployment: PodDeployment): AttachBackend {
  const backendIn = (namespace: string): AttachBackend =>
    podBackend({ ...deployment, kind: 'kubernetes', namespace });
  return {
    capabilities: backendIn('').capabilities,
    describe: async () => [deployment.deploy],
    async start(spec, signal) {
      const namespace = await OwnNamespace.create(deployment.context, spec.runId);
      try {
        const { startWithinMs: limitMs = START_WITHIN_MS, secrets } = spec;
        const deployed = await deployPods(namespace, deployment, { limitMs, signal, secrets });
        const cluster = await backendIn(namespace.name).start(spec, signal);
        return wrapCluster(cluster, {
          ...(cluster.servers && {
            servers: { ...cluster.servers, secret: (key) => secretValue(deployed.secrets, key) },
          }),
          stop: async () => [...(await cluster.stop()), ...(await namespace.remove())],
        });
      } catch (error) {
        await namespace.remove();
        throw error;
      }
    },
  };
}

// The default StorageClass. Each claim gets a directory, which is removed with the claim.

import { chmod, mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Api, ApiObject } from './api.ts';

const CLASS = 'standard';
const PROVISIONER = 'dev.ordeal/lab';
const VOLUMES = '/api/v1/persistentvolumes';

interface Claim extends ApiObject {
  readonly spec: {
    readonly storageClassName?: string;
    readonly volumeName?: string;
    readonly accessModes: readonly string[];
    readonly resources: { readonly requests: object };
  };
}

interface Volume extends ApiObject {
  readonly spec: { readonly storageClassName?: string };
  readonly status: { readonly phase: string };
}

export async function provideStorage(api: Api, directory: string): Promise<void> {
  api.watch<Claim>('/api/v1/persistentvolumeclaims', async ({ metadata, spec }) => {
    if (spec.storageClassName !== CLASS || spec.volumeName) return;
    const name = `pvc-${metadata.uid}`;
    const path = join(directory, name);
    await mkdir(path, { recursive: true });
    // The kubelet does not apply a pod's fsGroup to a host path.
    await chmod(path, 0o777);
    await api.change('POST', VOLUMES, {
      metadata: { name, annotations: { 'pv.kubernetes.io/provisioned-by': PROVISIONER } },
      spec: {
        storageClassName: CLASS,
        persistentVolumeReclaimPolicy: 'Delete',
        claimRef: { name: metadata.name, namespace: metadata.namespace, uid: metadata.uid },
        accessModes: spec.accessModes,
        capacity: spec.resources.requests,
        hostPath: { path },
      },
    });
  });
  api.watch<Volume>(VOLUMES, async ({ metadata: { name }, spec, status }) => {
    if (spec.storageClassName !== CLASS || status.phase !== 'Released') return;
    // After a forced deletion, a pod's server still writes for a moment.
    await rm(join(directory, name), { recursive: true, force: true, maxRetries: 10 });
    await api.change('DELETE', `${VOLUMES}/${name}`);
  });
  const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
  await api.change('POST', '/apis/storage.k8s.io/v1/storageclasses', {
    metadata: { name: CLASS, annotations },
    provisioner: PROVISIONER,
    reclaimPolicy: 'Delete',
  });
}

// The volume claims of pods. Their deletion is the only disk fault, after which a pod starts empty.

import { assert } from '../../../../base/errors.ts';
import type { NodeId } from '../../../../node/types.ts';
import type { Disks } from '../../../abilities/disks.ts';
import type { PodNode } from '../pod-node.ts';
import { controllerOf, type Pod } from '../pods.ts';
import type { OwnNamespace } from './own-namespace.ts';

const NO_COUNTS = { syncs: 0, slowed: 0, failed: 0, lied: 0, lostChanges: 0 };

export function claimDisks(
  namespace: OwnNamespace,
  nodeOf: (id: NodeId) => PodNode,
  spareDisks: readonly NodeId[],
): Disks {
  const damages = new Map<NodeId, string[]>();
  return {
    spareDisks,
    setDisk: async () => assert(false, 'pods have no disk faults except a wipe'),
    diskStatistics: async (id) => ({ ...NO_COUNTS, damages: [...(damages.get(id) ?? [])] }),
    async damageDisk(id, { type, lastCopy }) {
      const { pod, isHeld } = nodeOf(id);
      // The replacement of a pod that is not held may already use the claims.
      if (type !== 'wipe' || !isHeld || !(lastCopy || spareDisks.includes(id))) return null;
      const claims = ownClaimsOf(pod);
      if (claims.length === 0) return null;
      // They last until the held pod is released, and its replacement cannot use them.
      await namespace.deleteClaims(claims);
      const text = `its volume claim ${claims.join(', ')}`;
      damages.getOrInsert(id, []).push(text);
      return text;
    },
  };
}

/** Those that its StatefulSet has created from a template, and so creates again. */
export function ownClaimsOf(pod: Pod): readonly string[] {
  if (controllerOf(pod)?.kind !== 'StatefulSet') return [];
  return (pod.spec.volumes ?? []).flatMap(({ name, persistentVolumeClaim }) =>
    persistentVolumeClaim?.claimName === `${name}-${pod.metadata.name}`
      ? persistentVolumeClaim.claimName
      : [],
  );
}

interface Volume {
  readonly spec: {
    readonly persistentVolumeReclaimPolicy?: string;
    readonly storageClassName?: string;
    readonly claimRef?: { readonly namespace: string };
  };
}

/** One sentence for each storage class whose volumes outlast the namespace. None without the right to list them. */
export async function retentionWarnings({
  kubectl,
  name,
}: OwnNamespace): Promise<readonly string[]> {
  const volumes = await kubectl.list<Volume>('persistentvolumes').catch(() => []);
  const classes = volumes
    .map(({ spec }) => spec)
    .filter(
      (spec) =>
        spec.claimRef?.namespace === name && spec.persistentVolumeReclaimPolicy === 'Retain',
    )
    .map(({ storageClassName }) => storageClassName || 'without a name');
  return [...new Set(classes)].map(
    (each) =>
      `the storage class ${each} retains its volumes, so each cluster leaves some behind; delete them, or use a class with the policy Delete`,
  );
}

// What must hold inside: a checkpoint that counts is there, and nothing is let out before it.

import type { NodeId } from '../../src/node/types.ts';
import type { InspectedNode, WatchLife } from '../../src/system/invariant.ts';
import type { Invariant } from '../../src/system/system.ts';
import { syncedStableState } from '../wire/synced-records.ts';
import { sentenceList } from '../wire/wording.ts';
import type { SourceState } from './source.ts';
import type { StageState } from './stage.ts';

const SOURCE = 'Elnozahy, Alvisi, Wang and Johnson 2002, section 2';

export const CHECKPOINT_PIPELINE_INVARIANTS: readonly Invariant[] = [
  {
    name: 'checkpoints-are-whole',
    promise: 'A completed checkpoint is on every node’s disk.',
    source: SOURCE,
    ofStates: checkpointsAreWhole,
  },
];

function checkpointsAreWhole(): WatchLife {
  const disks = new Map<NodeId, () => Disk['last']>();
  return (node) => {
    const disk = diskOf(node);
    disks.set(node.id, syncedStableState(node));
    let looked = 0;
    return () => {
      if (disk.last === null || !('offset' in disk.last)) return null;
      const { completed } = disk.last;
      if (completed === looked) return null;
      looked = completed;
      const lacking = [...disks].flatMap(([id, synced]) => {
        const last = synced();
        return last === null || 'offset' in last || completed in last.checkpoints ? [] : [id];
      });
      if (lacking.length === 0) return null;
      return {
        summary: `checkpoint ${completed} is complete, but ${sentenceList(lacking)} cannot roll back to it`,
        nodes: [node.id, ...lacking],
      };
    };
  };
}

interface Disk {
  readonly last: SourceState | StageState | null;
}

const diskOf = ({ state }: InspectedNode): Disk => state as Disk;

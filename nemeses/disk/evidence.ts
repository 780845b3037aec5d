// Evidence of a misbehaving disk: what the disk itself counts.

import { unreachable } from '../../src/base/errors.ts';
import type { Json } from '../../src/base/json.ts';
import type { EvidenceCollector, EvidenceRule } from '../../src/faults/vocabulary/evidence.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { DiskStatistics, FailedSyncs } from '../../src/runtime/abilities/disks.ts';
import type { Evidence } from '../../src/runtime/faults.ts';
import type { Cluster } from '../../src/runtime/types.ts';
import { fileMeasurements, whyUnreached } from '../parts/file-evidence.ts';
import { type DiskTrouble, damageOf } from './trouble.ts';

export const diskEvidenceRules: readonly EvidenceRule[] = [
  {
    fault: 'disk',
    measured: ['storage'],
    threshold: 'at least one target’s disk behaved as planned',
    otherwise: '`n1 0 of 12 syncs failed`',
  },
];

const NAMED_FILES_MAX = 3;
const STORED_FILES_MAX = 10;

const NOTHING: DiskStatistics = {
  syncs: 0,
  slowed: 0,
  failed: 0,
  lied: 0,
  lostChanges: 0,
  damages: [],
};

/** One disk that did as planned is enough: a node that is down has nothing to fail at. */
export class DiskEvidence implements EvidenceCollector {
  readonly #cluster: Cluster;
  readonly #mechanism: string;
  readonly #nodes: readonly NodeId[];
  readonly #trouble: DiskTrouble;
  readonly #before = new Map<NodeId, DiskStatistics>();

  constructor(
    cluster: Cluster,
    mechanism: string,
    fault: { readonly nodes: readonly NodeId[]; readonly trouble: DiskTrouble },
  ) {
    this.#cluster = cluster;
    this.#mechanism = mechanism;
    this.#nodes = fault.nodes;
    this.#trouble = fault.trouble;
  }

  async before(): Promise<void> {
    for (const node of this.#nodes) this.#before.set(node, await this.#ask(node, false));
  }

  async during(): Promise<void> {
    // Counts add up by themselves.
  }

  async conclude(): Promise<Evidence> {
    const evidence = await this.#judge(false);
    return evidence.effective || this.#isReal ? evidence : this.#judge(true);
  }

  /** A real disk has no probe, and its node may never do the I/O that the fault waits for. */
  endTells(): boolean {
    return this.#isReal;
  }

  get #isReal(): boolean {
    return this.#cluster.servers !== undefined;
  }

  async #judge(probe: boolean): Promise<Evidence> {
    const measurements: Record<string, Json> = {};
    const words: string[] = [];
    let effects = 0;
    for (const node of this.#nodes) {
      const before = this.#before.get(node) ?? NOTHING;
      const after = await this.#ask(node, probe);
      const { count, text } = effectOf(this.#trouble.type, before, after);
      effects += count;
      const why = count === 0 && after.files !== undefined ? whyUnreached(after.files) : null;
      const failed = this.#trouble.type === 'failing' ? failedSince(before, after) : [];
      words.push(`${node} ${why ?? text}${failedText(failed)}`);
      const damages = after.damages.slice(before.damages.length);
      measurements[node] = {
        syncs: after.syncs - before.syncs,
        effects: count,
        damages,
        ...(failed.length > 0 && {
          failedSyncs: failed.slice(0, STORED_FILES_MAX).map((file) => ({ ...file })),
        }),
        ...(after.files && fileMeasurements(after.files)),
      };
    }
    const canMiss = this.#isReal ? this.#nodes.length > 0 : damageOf(this.#trouble) !== null;
    return {
      effective: effects > 0,
      ...(canMiss && effects === 0 ? { missed: true } : {}),
      summary: words.length === 0 ? 'no node could be spared' : words.join(', '),
      mechanism: this.#mechanism,
      measurements,
    };
  }

  async #ask(node: NodeId, probe: boolean): Promise<DiskStatistics> {
    return (await this.#cluster.disks?.diskStatistics(node, probe)) ?? NOTHING;
  }
}

/** The files whose syncs failed between two measurements, the most frequent first. */
function failedSince(before: DiskStatistics, after: DiskStatistics): FailedSyncs[] {
  const earlier = new Map(before.files?.failedSyncs?.map(({ path, count }) => [path, count]));
  return (after.files?.failedSyncs ?? [])
    .map(({ path, count }) => ({ path, count: count - (earlier.get(path) ?? 0) }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count);
}

function failedText(failed: readonly FailedSyncs[]): string {
  if (failed.length === 0) return '';
  const named = failed.slice(0, NAMED_FILES_MAX).map(({ path }) => path);
  const rest = failed.length - named.length;
  return ` (${named.join(', ')}${rest > 0 ? ` and ${rest} more` : ''})`;
}

function effectOf(
  type: DiskTrouble['type'],
  before: DiskStatistics,
  after: DiskStatistics,
): { readonly count: number; readonly text: string } {
  const syncs = (field: 'slowed' | 'failed' | 'lied', word: string) => {
    const count = after[field] - before[field];
    return { count, text: `${count} of ${after.syncs - before.syncs} syncs ${word}` };
  };
  const calls = (failed: 'failedReads' | 'failedWrites', all: 'reads' | 'writes') => {
    const added = (field: typeof failed | typeof all): number =>
      (after.files?.[field] ?? 0) - (before.files?.[field] ?? 0);
    return { count: added(failed), text: `${added(failed)} of ${added(all)} ${all} failed` };
  };
  switch (type) {
    case 'read-error':
      return calls('failedReads', 'reads');
    case 'write-error':
      return calls('failedWrites', 'writes');
    case 'slow':
      return syncs('slowed', 'slowed');
    case 'failing':
      return syncs('failed', 'failed');
    case 'full':
      return after.files === undefined
        ? syncs('failed', 'failed')
        : calls('failedWrites', 'writes');
    case 'lying':
      return syncs('lied', 'kept nothing');
    case 'bit-flip':
    case 'restore':
    case 'wipe':
    case 'truncate': {
      const damages = after.damages.slice(before.damages.length);
      const text = damages.length === 0 ? 'had nothing to damage' : `lost ${damages.join(', ')}`;
      return { count: damages.length, text };
    }
    default:
      return unreachable(type);
  }
}

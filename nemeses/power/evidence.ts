// Evidence of a power loss: the targets are down, and their disks report what they discarded.

import type { JsonObject } from '../../src/base/json.ts';
import { count } from '../../src/base/text.ts';
import type { EvidenceCollector } from '../../src/faults/vocabulary/evidence.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { DiskStatistics } from '../../src/runtime/abilities/disks.ts';
import type { Evidence } from '../../src/runtime/faults.ts';
import type { Cluster } from '../../src/runtime/types.ts';
import { fileMeasurements, lossText, whyUnreached } from '../parts/file-evidence.ts';
import { StatusEvidence } from '../parts/status-evidence.ts';

interface Effect {
  readonly node: NodeId;
  readonly outcome: 'hit' | 'missed' | 'failed';
  readonly text: string;
  readonly measured: JsonObject;
}

export class PowerEvidence implements EvidenceCollector {
  readonly #cluster: Cluster;
  readonly #nodes: readonly NodeId[];
  readonly #status: StatusEvidence;
  #before: readonly (DiskStatistics | undefined)[] = [];

  constructor(cluster: Cluster, mechanism: string, nodes: readonly NodeId[]) {
    this.#cluster = cluster;
    this.#nodes = nodes;
    this.#status = new StatusEvidence(cluster, mechanism, nodes, ['down']);
  }

  async before(): Promise<void> {
    this.#before = await this.#statistics();
  }

  during(): Promise<void> {
    return this.#status.during();
  }

  /** The loss happens at injection, so a longer fault would show no more. */
  endTells(): boolean {
    return true;
  }

  async conclude(): Promise<Evidence> {
    const status = await this.#status.conclude();
    if (!status.effective) return status;
    const after = await this.#statistics();
    const effects = this.#nodes.map((node, at) => effectOf(node, this.#before[at], after[at]));
    const outcomes = effects.map(({ outcome }) => outcome);
    const effective = outcomes.includes('hit') && !outcomes.includes('failed');
    const model = effective ? after[0]?.files?.model : undefined;
    const summary = effects.map(({ text }) => text).join(', ');
    return {
      effective,
      ...(outcomes.every((outcome) => outcome === 'missed') ? { missed: true } : {}),
      summary: model === undefined ? summary : `${summary}; crash model ${model}`,
      mechanism: status.mechanism,
      measurements: Object.fromEntries(effects.map(({ node, measured }) => [node, measured])),
    };
  }

  #statistics(): Promise<readonly (DiskStatistics | undefined)[]> {
    return Promise.all(this.#nodes.map((node) => this.#cluster.disks?.diskStatistics(node, false)));
  }
}

function effectOf(node: NodeId, before?: DiskStatistics, after?: DiskStatistics): Effect {
  if (after === undefined) {
    const text = `${node} was killed, which discards all unsynced writes of a hosted node`;
    return { node, outcome: 'hit', text, measured: {} };
  }
  if (after.files === undefined) {
    const unsyncedChanges = after.lostChanges - (before?.lostChanges ?? 0);
    const had =
      unsyncedChanges === 0 ? 'nothing unsynced' : count(unsyncedChanges, 'unsynced change');
    return { node, outcome: 'hit', text: `${node} had ${had}`, measured: { unsyncedChanges } };
  }
  const loss = after.files.losses[before?.files?.losses.length ?? 0];
  const measured = fileMeasurements(after.files, loss);
  const why = whyUnreached(after.files);
  if (why !== null) {
    return { node, outcome: 'missed', text: `${node} was only killed: it ${why}`, measured };
  }
  return loss === undefined
    ? { node, outcome: 'failed', text: `the disk of ${node} recorded no power loss`, measured }
    : { node, outcome: 'hit', text: lossText(node, loss), measured };
}

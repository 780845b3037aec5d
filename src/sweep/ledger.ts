// Every point that a sweep has seen, and the status of each fault at it.

import type { PointEffect, PointFault } from '../faults/vocabulary/point.ts';
import { combined, groupOf, isSelected, keyOf } from '../run/points/selection.ts';
import type { Explored, FaultGroup, PointSelection, SeenPoint } from '../run/points/types.ts';
import { PointLabels } from './point-labels.ts';
import type { SweptPoint, TrialStatus } from './types.ts';

export class Ledger {
  /** Faults after which a check failed or was undecided, and which cannot count as not reached. */
  readonly suspects: Set<string>;
  /** The suspects before a resume. They are slow, and could use up each time limit. */
  readonly #postponed: ReadonlySet<string>;
  readonly #selection: PointSelection;
  readonly #points = new Map<string, SeenPoint>();
  readonly #statuses = new Map<string, TrialStatus>();
  #labels: PointLabels | null = null;

  constructor(
    selection: PointSelection,
    stored: readonly SweptPoint[] = [],
    suspects: readonly string[] = [],
  ) {
    this.suspects = new Set(suspects);
    this.#selection = selection;
    for (const { trials, ...seen } of stored) {
      const entries = Object.entries(trials) as [PointEffect, TrialStatus][];
      this.#points.set(seen.point.id, { ...seen, effects: entries.map(([effect]) => effect) });
      // A resumed sweep tries the inconclusive faults again.
      for (const [effect, status] of entries) {
        const key = keyOf({ point: seen.point, effect });
        if (status === 'inconclusive') this.suspects.add(key);
        if (['passed', 'violated', 'not-reached'].includes(status)) this.settle(key, status);
      }
    }
    this.#postponed = new Set([...this.suspects].filter((key) => !this.#statuses.has(key)));
  }

  get points(): readonly SeenPoint[] {
    return [...this.#points.values()];
  }

  get labels(): PointLabels {
    this.#labels ??= new PointLabels(this.points);
    return this.#labels;
  }

  add({ points }: Pick<Explored, 'points'>): void {
    this.#labels = null;
    for (const seen of points)
      this.#points.set(seen.point.id, combined(this.#points.get(seen.point.id), seen));
  }

  /** A confirmation may end after its exploring run, so a worse status replaces an earlier one. */
  settle(key: string, status: TrialStatus): void {
    const known = this.#statuses.get(key);
    const isWorse = status === 'violated' || (status === 'inconclusive' && known === 'passed');
    if (known === undefined || isWorse) this.#statuses.set(key, status);
  }

  statusOf(key: string): TrialStatus | undefined {
    return this.#statuses.get(key);
  }

  /** The fault, after the one that leads to its point. */
  chainOf(key: string): readonly PointFault[] {
    const [id = '', effect] = key.split(':');
    const { point, cause } = this.#points.get(id) as SeenPoint;
    return [...(cause ? [cause] : []), { point, effect: effect as PointEffect }];
  }

  isEarly({ point }: PointFault): boolean {
    return this.#points.get(point.id)?.isEarly === true;
  }

  needsPatience(key: string): boolean {
    return this.#points.get(key.split(':')[0] ?? '')?.needsPatience === true;
  }

  #statusAt(seen: SeenPoint, effect: PointEffect): TrialStatus {
    const known = this.#statuses.get(keyOf({ point: seen.point, effect }));
    if (known !== undefined) return known;
    const ofCause = seen.cause && this.#statuses.get(keyOf(seen.cause));
    if (ofCause === 'violated' || ofCause === 'inconclusive') return 'skipped';
    return isSelected(seen, effect, this.#selection) ? 'pending' : 'skipped';
  }

  #keys(matches: (seen: SeenPoint, effect: PointEffect) => boolean): readonly string[] {
    return this.points.flatMap((seen) =>
      seen.effects.flatMap((effect) => (matches(seen, effect) ? keyOf({ ...seen, effect }) : [])),
    );
  }

  /** The parts of the selection that match no point, as flags. */
  get unmatched(): readonly string[] {
    const { points: kinds = [], shard } = this.#selection;
    const unseen = kinds.filter((kind) => this.points.every(({ point }) => point.kind !== kind));
    return [...unseen.map((kind) => `--points ${kind}`), ...(shard ? [] : this.#unmatchedTexts)];
  }

  /** These flags may be correct, because only one shard may see an error handler. */
  get unmatchedInShard(): readonly string[] {
    return this.#selection.shard ? this.#unmatchedTexts : [];
  }

  get #unmatchedTexts(): readonly string[] {
    const { only = [] } = this.#selection;
    const lacks = (text: string): boolean =>
      this.#keys((seen, effect) => isSelected(seen, effect, { only: [text] })).length === 0;
    return only.filter(lacks).map((text) => `--only ${JSON.stringify(text)}`);
  }

  /** The faults that the next run of a group must not try. */
  withheld(group: FaultGroup | null): readonly string[] {
    const settled = this.#keys((seen, effect) => this.#statusAt(seen, effect) !== 'pending');
    const pending = group === null ? [] : this.pending(group);
    const postponed = pending.filter((key) =>
      this.chainOf(key).some((fault) => this.#postponed.has(keyOf(fault))),
    );
    return postponed.length < pending.length ? [...settled, ...postponed] : settled;
  }

  pending(group: FaultGroup): readonly string[] {
    return this.#keys(
      (seen, effect) =>
        groupOf(seen, effect) === group && this.#statusAt(seen, effect) === 'pending',
    );
  }

  get swept(): readonly SweptPoint[] {
    return this.points.map((seen) => {
      const { effects, cause, ...rest } = seen;
      const trials = effects.map((effect) => [effect, this.#statusAt(seen, effect)]);
      return { ...rest, ...(cause && { cause }), trials: Object.fromEntries(trials) };
    });
  }

  get counts(): Readonly<Record<TrialStatus, number>> {
    const counts = {
      passed: 0,
      violated: 0,
      inconclusive: 0,
      'not-reached': 0,
      skipped: 0,
      pending: 0,
    };
    for (const seen of this.#points.values())
      for (const effect of seen.effects) counts[this.#statusAt(seen, effect)]++;
    return counts;
  }
}

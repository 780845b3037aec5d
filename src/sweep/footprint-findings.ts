// What a sweep without checks reports besides its violations: findings for review, and untested writes.

import { unattributedReason } from '../../checkers/footprints/findings.ts';
import { FOOTPRINTS } from '../../checkers/footprints/reading.ts';
import type { Finding } from '../../checkers/footprints/types.ts';
import type { PointFault } from '../faults/vocabulary/point.ts';
import type { ExploredFootprints } from '../results/explored.ts';
import { keyOf } from '../run/points/selection.ts';
import type { Ledger } from './ledger.ts';
import type { PlannedSweep } from './plan-sweep.ts';
import type { FinishedRun } from './sweep-runs.ts';
import type { FootprintResults, ReviewFinding, SkippedWrite, UntestedWrite } from './types.ts';

type Sighting = ExploredFootprints['findings'][number] & { readonly run: string };

export class FootprintFindings {
  readonly #ledger: Ledger;
  readonly #stored: readonly ReviewFinding[];
  readonly #untested: Map<string, UntestedWrite>;
  readonly #sightings: Sighting[];
  readonly #ofConfirmations: Sighting[] = [];
  /** By text. */
  readonly #skipped = new Map<string, SkippedWrite>();
  readonly #unobserved: Set<string>;
  #swept: readonly string[];

  constructor(
    ledger: Ledger,
    { stored, untested = [], skipped = [] }: Pick<PlannedSweep, 'stored' | 'untested' | 'skipped'>,
  ) {
    const earlier = stored?.footprints;
    this.#ledger = ledger;
    this.#stored = earlier?.review ?? [];
    this.#sightings = [...((stored?.resume?.unsettledDamage ?? []) as readonly Sighting[])];
    this.#swept = earlier?.swept ?? [];
    this.#unobserved = new Set(earlier?.unobserved);
    this.#untested = new Map(
      [...(earlier?.untested ?? []), ...untested].map((each) => [each.signature, each]),
    );
    for (const each of [...(earlier?.skipped ?? []), ...skipped])
      this.#skipped.set(each.text, each);
  }

  observe({ name, results: { explored } }: FinishedRun): void {
    const { swept = [], untested = [], skipped = [], findings = [] } = explored?.footprints ?? {};
    this.#sightings.push(...findings.map((each) => ({ ...each, run: name })));
    for (const service of explored?.footprints?.unobserved ?? []) this.#unobserved.add(service);
    // A search that was cut short lists its last action as untested, and is repeated anyway.
    if (!explored?.isComplete) return;
    const signatureOf = (action: string): string => `${FOOTPRINTS}/untested:${action}`;
    for (const action of swept) this.#untested.delete(signatureOf(action));
    for (const each of untested) this.#untested.set(each.signature, each);
    for (const each of skipped) this.#skipped.set(each.text, each);
    this.#swept = [...new Set([...this.#swept, ...swept])].filter(
      (action) => !this.#untested.has(signatureOf(action)),
    );
  }

  /** A trial that was undecided in its exploring run may show its damage only when it is tried alone. */
  observeConfirmation(run: string, fault: string, findings: readonly Finding[]): void {
    this.#ofConfirmations.push(...findings.map((each) => ({ ...each, fault, run })));
    for (const finding of findings.filter(({ isUnattributed }) => isUnattributed)) {
      const { action, request } = finding.damage;
      // Accepting this must not accept that the write gets no faults at all.
      const signature = `${FOOTPRINTS}/unattributed:${action}`;
      const condition = this.#ledger.labels.faults(...this.#ledger.chainOf(fault));
      const text = unattributedReason(finding, condition);
      if (!this.#untested.has(signature))
        this.#untested.set(signature, { signature, request, text, wasSwept: true });
    }
  }

  add(sighting: Sighting): void {
    this.#sightings.push(sighting);
  }

  /** A resumed sweep tries these faults again, and must list their damage even if it does not recur. */
  get unsettledDamage(): readonly Sighting[] {
    return this.#sightings.filter(
      ({ fails, fault }) =>
        fails && !['passed', 'violated'].includes(this.#ledger.statusOf(fault) ?? 'pending'),
    );
  }

  get results(): FootprintResults {
    const ledger = this.#ledger;
    const review = new Map(this.#stored.map((each) => [each.signature, each]));
    // Only failing damage has already described what a confirmation shows.
    const seen = new Set(this.#sightings.flatMap(({ fails, fault }) => (fails ? fault : [])));
    const sightings = [
      ...this.#sightings,
      ...this.#ofConfirmations.filter(({ fault }) => !seen.has(fault)),
    ];
    const unattributed = new Set(
      this.#ofConfirmations.flatMap(({ isUnattributed, fault }) => (isUnattributed ? fault : [])),
    );
    for (const { kind, claim, summary, damage, fault: key, run, ...sighting } of sightings) {
      const fails = sighting.fails || sighting.isUnattributed === true;
      if (fails && ledger.statusOf(key) !== 'passed') continue;
      // Accepting an unconfirmed finding must not accept the violation.
      const signature = `${FOOTPRINTS}/${fails ? 'unconfirmed-' : ''}${kind}`;
      const fault = ledger.chainOf(key).at(-1) as PointFault;
      const known = review.get(signature);
      if (known === undefined) {
        const doubt = unattributed.has(key)
          ? '; background work may have repaired this'
          : '; a fresh stack did not confirm this';
        const text = `${claim} if ${ledger.labels.faults(fault)}${fails ? doubt : ''}`;
        review.set(signature, {
          signature,
          text,
          summary,
          damage,
          faults: [fault],
          similar: [],
          run,
        });
      } else if (![...known.faults, ...known.similar].map(keyOf).includes(key))
        review.set(signature, { ...known, similar: [...known.similar, fault] });
    }
    return {
      swept: this.#swept,
      untested: [...this.#untested.values()],
      review: [...review.values()],
      ...(this.#skipped.size > 0 && { skipped: [...this.#skipped.values()] }),
      ...(this.#unobserved.size > 0 && { unobserved: [...this.#unobserved].sort() }),
    };
  }
}

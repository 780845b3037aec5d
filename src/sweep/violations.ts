// The distinct violations of a sweep. Each invalid run counts, even if no single fault explains it.

import { FOOTPRINTS } from '../../checkers/footprints/reading.ts';
import type { Finding } from '../../checkers/footprints/types.ts';
import { PANIC } from '../../checkers/panic.ts';
import { stepFaultRecords } from '../../nemeses/scenario/step-faults.ts';
import { eventFaultText } from '../../nemeses/scenario/words.ts';
import { objectIn } from '../base/json.ts';
import { count } from '../base/text.ts';
import {
  type EventPoint,
  type Point,
  type PointFault,
  serviceOf,
  type TracedCall,
} from '../faults/vocabulary/point.ts';
import type { CallSite } from '../run/origin.ts';
import { callKey } from '../run/points/calls/call-names.ts';
import { keyOf } from '../run/points/selection.ts';
import { violationsOf } from '../run/signature.ts';
import { INSIDE } from '../system/invariant.ts';
import { faultsOfScenario } from './events/scenario-points.ts';
import { mainViolationOf, symptomOf } from './events/symptoms.ts';
import type { Ledger } from './ledger.ts';
import type { FinishedRun } from './sweep-runs.ts';
import type { OtherViolation, Recurrence, SweepResults, SweepViolation } from './types.ts';

/** A service that lacks an error handler crashes at every call of a link. */
const CRASHED = 'recovery/crashed';
const FAULTS_LISTED_MAX = 3;

export class Violations {
  readonly #confirmed: SweepViolation[];
  /** By signature, the invalid run with the fewest faults. */
  readonly #observed = new Map<string, { violation: SweepViolation; faults: number }>();
  /** By signature, its first violation. */
  readonly #firsts = new Map<string, OtherViolation>();
  readonly #elapsedMs: () => number;
  readonly #ledger: Ledger;

  constructor(resumed: SweepResults | null, ledger: Ledger, elapsedMs: () => number) {
    const stored = resumed?.violations ?? [];
    for (const { signature, text } of [...stored, ...(resumed?.otherViolations ?? [])])
      this.#firsts.set(signature, { signature, text });
    this.#ledger = ledger;
    this.#elapsedMs = elapsedMs;
    this.#confirmed = stored.filter(({ isConfirmed }) => isConfirmed);
    for (const violation of stored.filter(({ isConfirmed }) => !isConfirmed))
      this.#observed.set(violation.signature, { violation, faults: Number.POSITIVE_INFINITY });
  }

  get signatures(): readonly string[] {
    return [...new Set(this.#confirmed.map(({ signature }) => signature))];
  }

  explains(signature: string): boolean {
    return this.#confirmed.some((known) => isLike(known, signature));
  }

  get all(): readonly SweepViolation[] {
    const unexplained = [...this.#observed].filter(([each]) => !this.explains(each));
    return [...this.#confirmed, ...unexplained.map(([, { violation }]) => violation)];
  }

  /** `all` groups the anomalies of a cluster, but a known entry must accept only its own signature. */
  get others(): readonly OtherViolation[] {
    const listed = new Set(this.all.map(({ signature }) => signature));
    return [...this.#firsts.values()].filter(({ signature }) => !listed.has(signature));
  }

  observe(run: FinishedRun): void {
    for (const { signature, summary } of violationsOf(run.results)) {
      const text = `\`${checkOf(signature)}\` also reports: ${summary} (${run.name})`;
      if (!this.#firsts.has(signature)) this.#firsts.set(signature, { signature, text });
    }
    const faults = faultsOf(run);
    const condition =
      faults.length === 0
        ? 'without any fault'
        : faults.length <= FAULTS_LISTED_MAX
          ? `in a run in which ${this.#ledger.labels.faults(...faults)}`
          : `in a run with ${count(faults.length, 'fault')}`;
    for (const violation of this.#describe(run, faults, condition)) {
      const known = this.#observed.get(violation.signature);
      if (known === undefined || faults.length < known.faults)
        this.#observed.set(violation.signature, { violation, faults: faults.length });
    }
  }

  /** Records that these faults alone gave this run. Returns the violations that are new. */
  confirm(
    run: FinishedRun,
    faults: readonly PointFault[],
    site?: CallSite,
  ): readonly SweepViolation[] {
    const { point, effect } = faults.at(-1) as PointFault;
    const condition =
      point.kind === 'events'
        ? eventFaultText(point, effect, run.results.scenarios?.[0]?.isPromoted)
        : this.#ledger.labels.faults(...faults);
    const fresh = this.#describe(run, faults, `if ${condition}`)
      .filter(({ signature }) => !this.addSimilar(signature, faults.at(-1) as PointFault))
      .map((violation) => ({ ...violation, isConfirmed: true, ...(site && { site }) }));
    this.#confirmed.push(...fresh);
    return fresh;
  }

  /** Returns the violation with its recurrence. */
  noteRecurrence({ run }: SweepViolation, recurrence: Recurrence): readonly SweepViolation[] {
    for (const [index, known] of this.#confirmed.entries())
      if (known.run === run) this.#confirmed[index] = { ...known, recurrence };
    return this.#confirmed.filter((known) => known.run === run);
  }

  /** The position of the confirmed violation that this fault would repeat; -1 if there is none. */
  #indexOf(signature: string, { point }: PointFault): number {
    return this.#confirmed.findIndex(
      (known) =>
        isLike(known, signature) &&
        areRelated(signature, (known.faults.at(-1) as PointFault).point, point),
    );
  }

  hasSimilar(signature: string, fault: PointFault): boolean {
    return this.#indexOf(signature, fault) >= 0;
  }

  /** Returns false if no confirmed violation is similar. */
  addSimilar(signature: string, fault: PointFault): boolean {
    const index = this.#indexOf(signature, fault);
    const known = this.#confirmed[index];
    if (known === undefined) return false;
    if (![...known.faults, ...known.similar].map(keyOf).includes(keyOf(fault)))
      this.#confirmed[index] = { ...known, similar: [...known.similar, fault] };
    return true;
  }

  #describe(
    { name, results }: FinishedRun,
    faults: readonly PointFault[],
    condition: string,
  ): readonly SweepViolation[] {
    const { calls = [] } = objectIn(results.faults.at(-1)?.evidence.measurements);
    const main = results.scenarios && mainViolationOf(results);
    return (main ? [main] : violationsOf(results)).map(({ signature, summary }) => ({
      signature,
      text: main
        ? `${symptomOf(signature)} ${condition}`
        : `\`${checkOf(signature)}\` fails ${condition}`,
      summary,
      faults,
      isConfirmed: false,
      similar: [],
      calls: faults.length <= FAULTS_LISTED_MAX ? (calls as unknown as TracedCall[]) : [],
      run: name,
      foundAfterMs: this.#elapsedMs(),
      ...damageOf(results, signature, condition),
    }));
  }
}

/** A user's check may have the same name, but its anomalies have no subject. */
function isOfFootprints(signature: string): boolean {
  return checkOf(signature) === FOOTPRINTS && signature.includes(':');
}

function damageOf(
  { checkers }: FinishedRun['results'],
  signature: string,
  condition: string,
): Partial<SweepViolation> {
  const result = checkers[FOOTPRINTS];
  if (!isOfFootprints(signature) || result?.verdict !== 'invalid') return {};
  const anomaly = result.anomalies.find(({ kind }) => signature === `${FOOTPRINTS}/${kind}`);
  const { claim, damage } = objectIn(anomaly?.details) as Finding;
  return { text: `${claim} ${condition}`, damage };
}

/** In a cluster, one bug shows as different anomalies in each run, so only the check counts. */
function isLike(known: SweepViolation, signature: string): boolean {
  const isOfCluster = known.faults.at(-1)?.point.kind === 'events';
  const varies = isOfCluster && ![PANIC, INSIDE].includes(checkOf(signature));
  return varies ? checkOf(known.signature) === checkOf(signature) : known.signature === signature;
}

export function checkOf(signature: string): string {
  return signature.slice(0, signature.lastIndexOf('/'));
}

export function faultsOf({ results, faults }: FinishedRun): readonly PointFault[] {
  return (
    faults ??
    results.faults.map(({ resolved: { kind, ...fault } }) => fault as unknown as PointFault)
  );
}

/** Whether two points lie in one branch of one action or job, concern one file, or have like scenarios. */
export function areRelated(signature: string, one: Point, other: Point): boolean {
  // Such a signature names the damage, whichever step caused it.
  if (isOfFootprints(signature)) return true;
  if (one.kind === 'events' && other.kind === 'events') return familyOf(one) === familyOf(other);
  if (one.kind === 'events' || other.kind === 'events') return false;
  if (one.kind === 'files' && other.kind === 'files')
    return one.file === other.file && (one.phase === 'start') === (other.phase === 'start');
  if (one.kind === 'files' || other.kind === 'files') return false;
  const isSameCaller = serviceOf(one) === serviceOf(other);
  if (signature === CRASHED) return isSameCaller && one.call.to === other.call.to;
  if (one.phase === 'session' || other.phase === 'session') return isSameCaller;
  if (one.phase !== other.phase) return false;
  if (one.phase === 'action' ? one.action !== other.action : !isSameCaller) return false;
  if (one.phase === 'start' || one.phase === 'restart') return true;
  // An error handler has the failed call as its path.
  const isShort = one.path.length <= 1 && other.path.length <= 1;
  if (isShort && callKey(one.call) === callKey(other.call)) return true;
  const [shorter = [], longer = []] = [one, other]
    .map(({ path, call }) => [...path, call].map(callKey))
    .sort((a, b) => a.length - b.length);
  return shorter.every((key) => longer.includes(key));
}

/** Scenarios are alike if they do the same to the nodes' state, and events if they share a scenario. */
function familyOf(point: EventPoint): string {
  if (point.phase === 'event') return point.scenario;
  const lasting = faultsOfScenario(point).filter(
    (name) => stepFaultRecords[name].stops ?? stepFaultRecords[name].needsOwnCluster,
  );
  return [...new Set(lasting)].join();
}

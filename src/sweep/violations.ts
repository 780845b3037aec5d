// The distinct violations of a sweep. Each invalid run counts, even if no single fault explains it.

import { join } from 'node:path';
import { hypothesesOf } from '../../checkers/diagnosis/hypotheses.ts';
import { FOOTPRINTS } from '../../checkers/footprints/reading.ts';
import type { Finding as FootprintFinding } from '../../checkers/footprints/types.ts';
import { stepFaultRecords } from '../../nemeses/scenario/step-faults.ts';
import { joinName, splitName } from '../../nemeses/scenario/targets.ts';
import { objectIn } from '../base/json.ts';
import { count } from '../base/text.ts';
import {
  type EventPoint,
  type Point,
  type PointFault,
  serviceOf,
  type TracedCall,
} from '../faults/vocabulary/point.ts';
import { findingsOfRun } from '../run/findings/findings.ts';
import type { CallSite } from '../run/findings/origin.ts';
import { likenessOf, type Named } from '../run/findings/same-bug.ts';
import { violationsOf } from '../run/findings/signature.ts';
import { callKey } from '../run/points/calls/call-names.ts';
import { keyOf } from '../run/points/selection.ts';
import { callsAround, callsOfRequest } from '../run/summaries/traced-calls.ts';
import { checkerName } from '../system/invariant.ts';
import { scenarioOfViolation } from '../verdict/assess/attribution.ts';
import { type Finding, idOf, signaturesOf } from '../verdict/outcome.ts';
import { evidenceTimeOf, precedesFaults } from './events/evidence-time.ts';
import { faultsOfScenario } from './events/scenario-points.ts';
import { diagnosisOf, mainFindingsOf, summaryOf, symptomOf } from './events/symptoms.ts';
import { type Candidate, clusterTitle } from './events/titles.ts';
import { FindingLog } from './finding-log.ts';
import type { Ledger } from './ledger.ts';
import type { FinishedRun } from './sweep-runs.ts';
import type { OtherViolation, SweepResults, SweepViolation } from './types.ts';

/** A service that lacks an error handler crashes at every call of a link. */
const CRASHED = 'recovery/crashed';
/** Keeps a finding's description to one sentence. A longer list would not identify the cause. */
const FAULTS_LISTED_MAX = 3;

export type TriggerFacts = Pick<SweepViolation, 'recurrence' | 'anyFault' | 'isSimplest'>;

/** The words that follow a claim or, in a cluster, the scenario that may have caused a finding. */
type Condition = string | ((finding: Finding) => Candidate);

export class Violations {
  readonly #confirmed: SweepViolation[];
  /** By id, the invalid run with the fewest faults. */
  readonly #observed = new Map<string, { violation: SweepViolation; faults: number }>();
  /** By id, the scenarios that count as violated without a confirmation. */
  readonly #attributed = new Map<string, readonly PointFault[]>();
  /** By id, the scenario in which it was announced. */
  readonly #announced = new Map<string, PointFault>();
  /** By id, the names of the runs that have shown it. */
  readonly #runs = new Map<string, Set<string>>();
  readonly #log = new FindingLog();
  readonly #directory: string;
  readonly #elapsedMs: () => number;
  readonly #ledger: Ledger;

  constructor(
    resumed: SweepResults | null,
    ledger: Ledger,
    elapsedMs: () => number,
    directory: string,
  ) {
    const stored = resumed?.violations ?? [];
    for (const each of [...(resumed?.otherViolations ?? []), ...stored]) this.#log.add(each);
    for (const each of stored) this.#noteRun(idOf(each), each.run);
    this.#ledger = ledger;
    this.#directory = directory;
    this.#elapsedMs = elapsedMs;
    // A resumed sweep decides again which faults it skips.
    this.#confirmed = stored.flatMap(({ untested, ...each }) => (each.isConfirmed ? each : []));
    for (const violation of stored.filter(({ isConfirmed }) => !isConfirmed)) {
      this.#observed.set(idOf(violation), { violation, faults: Number.POSITIVE_INFINITY });
      this.#attributed.set(idOf(violation), scenariosOfUnconfirmed(violation));
    }
  }

  get signatures(): readonly string[] {
    return [...new Set(this.#confirmed.flatMap(signaturesOf))];
  }

  explains(finding: Named): boolean {
    return this.#confirmed.some((known) => isListedAs(known, finding));
  }

  get all(): readonly SweepViolation[] {
    const unexplained = [...this.#observed.values()].flatMap(({ violation }) =>
      this.explains(violation) ? [] : violation,
    );
    return [...this.#confirmed, ...unexplained].map((each) =>
      this.#log.complete({
        ...each,
        ...this.#firstSeenOf(each),
        similar: distinctFirst({ ...each, similar: this.#similarTo(each) }),
      }),
    );
  }

  #firstSeenOf(violation: SweepViolation): Pick<SweepViolation, 'firstSeenIn'> {
    const first = this.#announced.get(idOf(violation))?.point;
    if (first?.kind !== 'events') return {};
    const { point } = violation.appearedIn ?? violation.faults.at(-1) ?? {};
    const isNamed = point?.kind === 'events' && point.scenario === first.scenario;
    return isNamed && !violation.isBeforeFaults ? {} : { firstSeenIn: first.scenario };
  }

  precedesFaults(
    finding: Finding,
    { name, results }: Pick<FinishedRun, 'name' | 'results'>,
  ): boolean {
    return precedesFaults(evidenceTimeOf(finding, results, join(this.#directory, name)), results);
  }

  #similarTo(violation: SweepViolation): readonly PointFault[] {
    const { faults, appearedIn, similar } = violation;
    const listed = [...(appearedIn ? [appearedIn] : faults), ...similar].map(keyOf);
    const attributed = (this.#attributed.get(idOf(violation)) ?? []).filter(
      (each) => !listed.includes(keyOf(each)) && this.#ledger.statusOf(keyOf(each)) === 'violated',
    );
    return [...similar, ...new Map(attributed.map((each) => [keyOf(each), each])).values()];
  }

  /** Records that the findings of this run appeared in this scenario, which is not tried alone. */
  attribute({ results }: FinishedRun, fault: PointFault): void {
    for (const id of mainFindingsOf(results).map(idOf))
      this.#attributed.set(id, [...(this.#attributed.get(id) ?? []), fault]);
  }

  /** `all` groups the undiagnosed anomalies of a cluster, but each needs its own known entry. */
  get others(): readonly OtherViolation[] {
    return this.#log.besides(this.all);
  }

  /** The ids that these signatures had in this run, or else when its faults were tried alone. */
  idsOf(signatures: readonly string[], run: FinishedRun): readonly string[] {
    const keys = faultsOf(run).map(keyOf);
    const alone = this.#confirmed.filter(({ faults, similar }) =>
      [...faults, ...similar].some((fault) => keys.includes(keyOf(fault))),
    );
    const ids = signatures.flatMap((signature) => {
      const findings: readonly Omit<Finding, 'kind'>[] = run.signatures.includes(signature)
        ? findingsOfRun(run.results)
        : alone;
      const matching = findings.filter((each) => signaturesOf(each).includes(signature));
      return matching.length > 0 ? matching.map(idOf) : signature;
    });
    return [...new Set(ids)];
  }

  /** Any run of the sweep itself describes a violation better. */
  observeRegression(run: FinishedRun, regression: string): void {
    this.#logFindings(run);
    for (const found of this.#describe(run, [], `in the regression test ${regression}`)) {
      const observed = { violation: { ...found, regression }, faults: Number.POSITIVE_INFINITY };
      if (!this.#observed.has(idOf(found))) this.#observed.set(idOf(found), observed);
    }
  }

  #logFindings(run: FinishedRun): void {
    for (const finding of findingsOfRun(run.results)) {
      const text = `\`${checkerName(checkOf(finding.signature))}\` also reports: ${finding.text} (${run.name})`;
      this.#log.add({ ...finding, text });
      this.#noteRun(idOf(finding), run.name);
    }
  }

  #noteRun(id: string, name: string): void {
    this.#runs.set(id, (this.#runs.get(id) ?? new Set<string>()).add(name));
  }

  /** Returns the violations whose ids are new. */
  observe(run: FinishedRun): readonly SweepViolation[] {
    this.#logFindings(run);
    const found = this.#describeUnconfirmed(run);
    const fresh = found.filter((each) => !this.#observed.has(idOf(each)) && !this.explains(each));
    for (const each of fresh)
      if (each.appearedIn && each.whyNoTrigger === 'unconfirmed')
        this.#announced.set(idOf(each), each.appearedIn);
    for (const violation of found) {
      const length = violation.isBeforeFaults ? 0 : faultsOf(run).length;
      const known = this.#observed.get(idOf(violation));
      if (known === undefined || length < known.faults)
        this.#observed.set(idOf(violation), { violation, faults: length });
    }
    return fresh;
  }

  #describeUnconfirmed(run: FinishedRun): readonly SweepViolation[] {
    const faults = faultsOf(run);
    if (run.results.scenarios && faults.length > 0) {
      const findings = mainFindingsOf(run.results);
      return findings
        .filter((each, index) => findings.map(idOf).indexOf(idOf(each)) === index)
        .flatMap((finding) => {
          const index = scenarioOfViolation(run.results, finding);
          const appearedIn = faults[index] as PointFault;
          const candidate = { fault: appearedIn, index, isReproduced: false };
          return this.#describe(run, faults, () => candidate, [finding]).map((each) => ({
            ...each,
            appearedIn,
          }));
        });
    }
    const condition =
      faults.length === 0
        ? 'without any fault'
        : faults.length <= FAULTS_LISTED_MAX
          ? `in a run in which ${this.#ledger.labels.faults(...faults)}`
          : `in a run with ${count(faults.length, 'fault')}`;
    return this.#describe(run, faults, condition);
  }

  /** Records that these faults alone gave this run. Returns the violations that are new. */
  confirm(
    run: FinishedRun,
    faults: readonly PointFault[],
    site?: CallSite,
  ): readonly SweepViolation[] {
    const fault = faults.at(-1) as PointFault;
    const repeats = (known: SweepViolation, found: Named): boolean =>
      isListedAs(known, found) && this.#isRelated(known, found, fault);
    const fresh = this.#describe(run, faults, this.#conditionOf(run, faults))
      .filter(
        (found) =>
          !this.#addTo(
            this.#confirmed.findIndex((known) => repeats(known, found)),
            fault,
          ),
      )
      .map((violation) => ({ ...violation, isConfirmed: true, ...(site && { site }) }));
    this.#confirmed.push(...fresh);
    return fresh;
  }

  /** The violation with this id that a scenario or an event has caused alone. */
  ofCluster(id: string): SweepViolation | undefined {
    return this.#confirmed.find(
      (each) => idOf(each) === id && each.faults[0]?.point.kind === 'events',
    );
  }

  /** Makes the only scenario of this run the trigger of that violation, and returns the violation. */
  setTrigger(id: string, run: FinishedRun, facts: TriggerFacts): SweepViolation {
    const known = this.ofCluster(id) as SweepViolation;
    const faults = faultsOf(run);
    const condition = this.#conditionOf(run, faults, facts);
    const findings = findingsOfRun(run.results).filter((each) => idOf(each) === id);
    const [described = known] = this.#describe(run, faults, condition, findings);
    const similar = [...known.faults, ...known.similar].filter(
      (each) => !faults.map(keyOf).includes(keyOf(each)),
    );
    const { foundAfterMs } = known;
    return this.#replace(known, {
      ...described,
      ...facts,
      isConfirmed: true,
      similar,
      foundAfterMs,
    });
  }

  noteUntested(id: string, fault: PointFault): void {
    const known = this.ofCluster(id);
    if (known) this.#replace(known, { ...known, untested: [...(known.untested ?? []), fault] });
  }

  #replace(known: SweepViolation, changed: SweepViolation): SweepViolation {
    this.#confirmed[this.#confirmed.indexOf(known)] = changed;
    return changed;
  }

  /** In a cluster, an id is one violation. In an application, each step needs its own fix. */
  #isRelated(known: SweepViolation, found: Named, { point }: PointFault): boolean {
    const cause = (known.faults.at(-1) as PointFault).point;
    const isOfCluster =
      cause.kind === 'events' && (point.kind === 'events' || found.id !== undefined);
    return (
      (isOfCluster && idOf(known) === idOf(found)) || areRelated(found.signature, cause, point)
    );
  }

  /** The position of the confirmed violation that this suspect would repeat; -1 if there is none. */
  #indexOf(signature: string, fault: PointFault): number {
    if (this.#mayCauseNewId(signature, fault)) return -1;
    return this.#confirmed.findIndex(
      (known) =>
        signaturesOf(known).includes(signature) && this.#isRelated(known, { signature }, fault),
    );
  }

  /** A suspicion has only a signature, which a known id and a new one can share. */
  #mayCauseNewId(signature: string, fault: PointFault): boolean {
    return [...this.#observed.values()].some(
      ({ violation }) =>
        signaturesOf(violation).includes(signature) &&
        !this.explains(violation) &&
        violation.faults.map(keyOf).includes(keyOf(fault)),
    );
  }

  hasSimilar(signature: string, fault: PointFault): boolean {
    return this.#indexOf(signature, fault) >= 0;
  }

  /** Returns false if no confirmed violation is similar. */
  addSimilar(signature: string, fault: PointFault): boolean {
    return this.#addTo(this.#indexOf(signature, fault), fault);
  }

  #addTo(index: number, fault: PointFault): boolean {
    const known = this.#confirmed[index];
    if (known === undefined) return false;
    if (![...known.faults, ...known.similar].map(keyOf).includes(keyOf(fault)))
      this.#confirmed[index] = { ...known, similar: [...known.similar, fault] };
    return true;
  }

  /** For a run with only these faults. One failure is no reproduction, and neither is one of several. */
  #conditionOf(
    { name }: FinishedRun,
    faults: readonly PointFault[],
    { recurrence, anyFault }: TriggerFacts = {},
  ): Condition {
    const fault = faults.at(-1) as PointFault;
    if (fault.point.kind !== 'events') return `if ${this.#ledger.labels.faults(...faults)}`;
    return (finding) => {
      const isReproduced =
        recurrence !== undefined && recurrence.clusters > 1
          ? recurrence.failed > 1
          : [...(this.#runs.get(idOf(finding)) ?? [])].some((other) => other !== name);
      return { fault, index: 0, isReproduced, ...(anyFault && { anyFault }) };
    };
  }

  #titleOf(
    finding: Finding,
    { name, results }: FinishedRun,
    condition: Condition,
  ): Partial<SweepViolation> & Pick<SweepViolation, 'text'> {
    if (typeof condition !== 'string')
      return clusterTitle(finding, results, join(this.#directory, name), condition(finding));
    const { signature } = finding;
    const claim =
      results.scenarios || (results.faults.length === 0 && hypothesesOf(idOf(finding)).length > 0)
        ? symptomOf(finding, results)
        : `\`${checkerName(checkOf(signature))}\` fails`;
    return { text: `${claim} ${condition}`, ...damageOf(results, signature, condition) };
  }

  #describe(
    run: FinishedRun,
    faults: readonly PointFault[],
    condition: Condition,
    findings: readonly Finding[] = run.results.scenarios
      ? mainFindingsOf(run.results)
      : findingsOfRun(run.results),
  ): readonly SweepViolation[] {
    const { name, results, workload } = run;
    const ids = findings.map(idOf);
    return findings
      .filter((each, index) => ids.indexOf(idOf(each)) === index)
      .map((finding) => {
        const { kind, text, signature, ...occurrences } = finding;
        const diagnosis = diagnosisOf(finding, results);
        const anomaly =
          diagnosis && violationsOf(results).find((each) => each.signature === signature);
        return {
          signature,
          ...occurrences,
          ...this.#titleOf(finding, run, condition),
          summary: anomaly?.summary ?? text,
          ...(diagnosis && {
            diagnosis: { title: diagnosis.title, summary: summaryOf(diagnosis) },
          }),
          faults,
          isConfirmed: false,
          similar: [],
          calls: faults.length <= FAULTS_LISTED_MAX ? callsOf(results, signature) : [],
          run: name,
          ...(workload !== undefined && { workload }),
          foundAfterMs: this.#elapsedMs(),
        };
      });
  }
}

/** Those of a request that the anomaly names, with its recovery, or else those around the last fault. */
function callsOf(
  { checkers, faults }: FinishedRun['results'],
  signature: string,
): readonly TracedCall[] {
  const result = checkers[checkOf(signature)];
  const anomalies = result?.verdict === 'invalid' ? result.anomalies : [];
  const { requests } = objectIn(
    anomalies.find(({ kind }) => signature.endsWith(`/${kind}`))?.details,
  );
  const traces = [requests ?? []]
    .flat()
    .map((each) => callsOfRequest(String(objectIn(each)['id']), faults));
  return traces.find(({ length }) => length > 0) ?? faults.slice(-1).flatMap(callsAround);
}

/** The scenarios in which a violation appeared, if none has confirmed it. */
export function scenariosOfUnconfirmed({
  appearedIn,
  similar,
}: SweepViolation): readonly PointFault[] {
  return appearedIn ? [appearedIn, ...similar] : [];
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
  const { claim, damage } = objectIn(anomaly?.details) as FootprintFinding;
  return { text: `${claim} ${condition}`, damage };
}

/** The sweep lists each id separately, except for the varying anomalies of a cluster's bug. */
export function isListedAs(known: SweepViolation, found: Named): boolean {
  const likeness = likenessOf(found, known);
  const isOfCluster = known.faults.at(-1)?.point.kind === 'events';
  return likeness === 'identical' || (likeness === 'variant' && isOfCluster);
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

/** The other faults of a violation. Unrelated scenarios come first, as each may be another bug. */
export function distinctFirst({
  faults,
  similar,
}: Pick<SweepViolation, 'faults' | 'similar'>): readonly PointFault[] {
  const families = [...faults, ...similar].map(({ point }) =>
    point.kind === 'events' ? familyOf(point) : null,
  );
  const distinct = similar.filter(
    (_, index) =>
      families.indexOf(families[faults.length + index] ?? null) === faults.length + index,
  );
  return [...new Set([...distinct, ...similar])];
}

/** Scenarios are alike if they do the same to one group's state, and events if they share a scenario. */
function familyOf(point: EventPoint): string {
  if (point.phase !== 'scenario') return point.scenario;
  const lasting = faultsOfScenario(point).filter(
    (name) => stepFaultRecords[name].stops ?? stepFaultRecords[name].needsOwnCluster,
  );
  return joinName([...new Set(lasting)].join(), splitName(point.scenario).target);
}

// Observes the business rules after each trial, and relates whatever stays wrong to its fault.

import { mayResolve } from '../../../checkers/rules/lateness.ts';
import type { Symptom, SymptomReader } from '../../../workloads/probes.ts';
import { objectIn } from '../../base/json.ts';
import type { Op } from '../../history/types.ts';
import type { Suspicion } from '../../results/explored.ts';
import { CLIENT } from '../../runtime/abilities/points.ts';
import { runDefaults } from '../defaults.ts';
import { AnswerWatch } from './answer-watch.ts';
import { keyOf } from './selection.ts';
import type { Injection, PointSession } from './session.ts';
import type { Stepper } from './stepper.ts';

/** A check that needs longer is not awaited after each trial, if its rows name their requests. */
const PROMPT_MS = 700;
const MARGIN_MS = 200;
const PAUSE_MS = { minimum: 15, maximum: 500 };
/**
 * An `allOrNothing` observation queries several stores. Repeated at once, it would take the processors
 * from the recovery that it awaits, so the pause is this multiple of its own duration.
 */
const ATOMIC_PAUSE = { factor: 3, minimumMs: 100, maximumMs: 2_000 };
/** The extra time for a worker to reconnect before the next request. It saves a second trial. */
const RECONNECT_MS = 1_000;
/** After this long without a request or a fault, only time can have repaired a symptom. */
const QUIET_MS = 5_000;
/** How long a trial waits for a worker that ignores new requests. */
const STALL_MS = 6_000;
const CANDIDATES_MAX = 3;
/** How long a restarted service may take to answer an observation before the next request. */
const INSPECTION_MS = 5_000;

interface Lasting extends Symptom {
  readonly since: number;
  /** How many faults and restarts there had been when it appeared. */
  readonly faults: number;
  readonly restarts: number;
  /** It outlasted the check's usual lag before any further request. */
  readonly isEarly: boolean;
}

interface Check {
  readonly reader: SymptomReader;
  readonly lasting: Map<string, Lasting>;
  /** The symptoms of the trial in progress, before any further request. */
  early: readonly Symptom[];
  lagMs: number;
  /** Its observation has failed for its whole `within`, so it is not awaited again. */
  isUnanswered: boolean;
}

export class SymptomWatch {
  /** Faults whose damage disappeared after later faults or requests, which may have repaired it. */
  readonly repaired = new Set<Injection>();
  /** Faults whose effects arrived very late, among other faults. A shorter run shows if time suffices. */
  readonly #deferred = new Set<Injection>();
  /** Damage that had its full time to disappear by itself, and only did so afterwards. */
  readonly #overwritten: Suspicion[] = [];
  readonly #session: PointSession;
  readonly #stepper: Stepper;
  readonly #checks: readonly Check[];
  readonly #onSuspicion: (() => void) | undefined;
  readonly #answers: AnswerWatch;
  #announced = '';
  #restarts = 0;

  /** `onSuspicion` is called whenever a suspect appears or is withdrawn. */
  constructor(session: PointSession, stepper: Stepper, onSuspicion?: () => void) {
    this.#onSuspicion = onSuspicion;
    this.#session = session;
    this.#stepper = stepper;
    this.#answers = new AnswerWatch(session, stepper);
    const lags = session.spec.exploration?.learned?.lagsMs ?? {};
    this.#checks = (stepper.work.probes?.readSymptoms() ?? []).map((reader) => ({
      reader,
      lasting: new Map(),
      early: [],
      isUnanswered: false,
      lagMs: Object.hasOwn(lags, reader.check) ? (lags[reader.check] as number) : 0,
    }));
    session.onDown.push(() => this.#restarts++);
  }

  get lagsMs(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#checks.map(({ reader, lagMs }) => [reader.check, lagMs]));
  }

  /** Waits until all checks hold. With `learns`, that time counts as their usual lag. */
  async settle(learns = false): Promise<void> {
    const from = this.#stepper.now;
    await this.#observe((check, _, elapsedMs) => {
      if (learns) check.lagMs = Math.max(check.lagMs, Math.ceil((this.#stepper.now - from) / 1e6));
      return elapsedMs < check.reader.withinMs;
    });
  }

  /** Observes the damage of a fault before another request can overwrite or repair it. */
  async inspect(): Promise<void> {
    const stepper = this.#stepper;
    const isQuiet = this.#session.trial.at(-1)?.isQuiet === true;
    const from = stepper.now;
    for (const check of this.#checks.toSorted(byCost)) {
      const { reader, lasting } = check;
      const awaitsEffects = isQuiet || this.#awaitsEffects(check);
      const isWanted =
        reader.isOverwritable || reader.mustAlwaysHold || (awaitsEffects && reader.mayLackEffect());
      const isNew = ({ key, request }: Symptom): boolean =>
        !lasting.has(key) && (awaitsEffects || reader.mustAlwaysHold || request === undefined);
      const limitMs = isQuiet ? this.#quietMs : this.#inspectionMs(check);
      while (isWanted && !stepper.isStopped) {
        const elapsedMs = (stepper.now - from) / 1e6;
        const isOver = elapsedMs >= limitMs || this.#isHurried;
        if ((await stepper.perform(reader.probe))?.type === 'ok') {
          check.early = reader.read().filter(isNew);
          if (reader.mustAlwaysHold || !check.early.some(mayResolve)) break;
          stepper.isFrozen = isQuiet && isOver;
          if (isOver) break;
        } else if (isOver && elapsedMs >= INSPECTION_MS) break;
        await stepper.sleep(this.#pauseMs([check], from, elapsedMs));
      }
    }
  }

  /** A slow periodic job finds its work without another request, so no trial waits for it. */
  #awaitsEffects({ lagMs, reader }: Check): boolean {
    const { table, trial, spec } = this.#session;
    if (table === null) return false;
    if (this.#isPatient || reader.isAtomic || lagMs <= PROMPT_MS) return true;
    const mayLoseWakeUp = trial.some(
      ({ point, effect }) =>
        point.kind === 'calls' && point.call.from !== CLIENT && effect !== 'hold',
    );
    if (!mayLoseWakeUp || spec.exploration?.learned?.periodMs === 0) return mayLoseWakeUp;
    this.#session.notes.add(
      `\`${reader.check}\` waits for a periodic job, so a missing effect that only the next request repairs can go unseen; run that job more often than every ${PROMPT_MS} ms to test this`,
    );
    return false;
  }

  get #quietMs(): number {
    return Math.max(runDefaults.recoverWithinMs, this.#stepper.live.recovery?.limitMs ?? 0);
  }

  #inspectionMs({ reader, lagMs, lasting }: Check): number {
    if (this.#session.table === null) return 0;
    // A further fault would overlap with the recovery of a commit protocol.
    if (this.#isPatient || reader.isAtomic) return reader.withinMs;
    const extraMs = reader.isOverwritable || lasting.size > 0 ? 0 : RECONNECT_MS;
    return Math.min(reader.withinMs, patienceMs(lagMs) + extraMs);
  }

  get #isHurried(): boolean {
    return this.#session.dependencies.observer.isHurried?.() === true;
  }

  get #isPatient(): boolean {
    return this.#session.trial.some((fault) => this.#needsPatience(fault));
  }

  #needsPatience({ point }: Injection): boolean {
    return this.#session.table?.get(point.id)?.needsPatience === true;
  }

  /** Gives the checks their usual time to hold. `served` is a request that followed the faults. */
  async endTrial(served: Op | null = null): Promise<void> {
    const { table } = this.#session;
    const isPatient = this.#isPatient;
    const request = String(objectIn(served?.value)['id']);
    let stalledMs = 0;
    await this.#observe(({ reader, lagMs, early }, symptom, elapsedMs) => {
      if (elapsedMs >= reader.withinMs || table === null || this.#isHurried) return false;
      if (isPatient && early.every(({ key }) => key !== symptom.key)) return true;
      if (symptom.request !== undefined && lagMs > PROMPT_MS) return false;
      // While a worker is not back, it cannot repair anything either.
      if (symptom.request === request) stalledMs = Math.min(elapsedMs, STALL_MS);
      return elapsedMs < stalledMs + patienceMs(lagMs);
    });
    // Every further trial would fail too. The recovery test waits for the worker.
    if (stalledMs >= STALL_MS && this.#hasSymptom(request)) this.#stepper.isEnded = true;
    await this.#answers.awaitNew(isPatient);
    await this.#session.idle();
    this.#session.endTrial();
    this.#review();
  }

  #hasSymptom(request: string): boolean {
    return this.#checks.some(
      ({ lasting, lagMs }) =>
        lagMs <= PROMPT_MS && [...lasting.values()].some((each) => each.request === request),
    );
  }

  /** Repeats each observation while `waits` holds for a new symptom. */
  async #observe(
    waits: (check: Check, symptom: Symptom, elapsedMs: number) => boolean,
  ): Promise<void> {
    const stepper = this.#stepper;
    const from = stepper.now;
    const open = new Set(this.#checks);
    while (open.size > 0 && !stepper.isStopped) {
      const elapsedMs = (stepper.now - from) / 1e6;
      for (const check of [...open].sort(byCost)) {
        const { reader, lasting } = check;
        // Its stores are still changing while another check of its action is awaited.
        if (reader.hasParts && [...open].some(awaitsWhole)) continue;
        const isObserved = (await stepper.perform(reader.probe))?.type === 'ok';
        if (!isObserved && !check.isUnanswered && elapsedMs < reader.withinMs) continue;
        check.isUnanswered = !isObserved;
        // The remaining trials would go unobserved.
        stepper.isEnded ||= !isObserved;
        const symptoms = reader.read();
        const awaited = symptoms.filter(
          (each) =>
            !reader.mustAlwaysHold &&
            mayResolve(each) &&
            !lasting.has(each.key) &&
            waits(check, each, elapsedMs),
        );
        if (awaited.length > 0 && isObserved) continue;
        this.#update(check, symptoms);
        open.delete(check);
      }
      if (open.size > 0) await stepper.sleep(this.#pauseMs([...open], from, elapsedMs));
    }
  }

  /** `elapsedMs` is the time from `from` to the start of the latest observations. */
  #pauseMs(awaited: readonly Check[], from: number, elapsedMs: number): number {
    if (!awaited.some(({ reader }) => reader.isAtomic)) return pauseMs(elapsedMs);
    const { factor, minimumMs, maximumMs } = ATOMIC_PAUSE;
    const tookMs = (this.#stepper.now - from) / 1e6 - elapsedMs;
    return Math.max(
      pauseMs(elapsedMs),
      minimumMs,
      Math.min(maximumMs, Math.round(factor * tookMs)),
    );
  }

  #update(check: Check, symptoms: readonly Symptom[], wasQuiet = false): void {
    const { reader, lasting } = check;
    const present = new Set(symptoms.map(({ key }) => key));
    const now = {
      since: this.#stepper.now,
      faults: this.#session.injections.length,
      restarts: this.#restarts,
    };
    reader.accept();
    for (const symptom of [...check.early, ...symptoms])
      if (!lasting.has(symptom.key))
        lasting.set(symptom.key, { ...symptom, ...now, isEarly: check.early.includes(symptom) });
    check.early = [];
    for (const symptom of lasting.values()) {
      if (present.has(symptom.key) || reader.mustAlwaysHold) continue;
      lasting.delete(symptom.key);
      // With an explicit `within`, an effect that arrives by itself may still be too late.
      if (!wasQuiet || reader.lateMs === undefined) this.#noteRepair(check, symptom);
    }
  }

  #noteRepair(check: Check, symptom: Lasting): void {
    const { injections } = this.#session;
    const { lateMs, withinMs, isOverwritable } = check.reader;
    const [fault] = this.#candidates(symptom);
    if (fault === undefined || !this.#mayBeRepaired(check, symptom, fault)) return;
    const masked = symptom.hidesOthers ? injections.slice(symptom.faults) : [];
    for (const each of masked) this.repaired.add(each);
    const isLate = lateMs !== undefined && this.#stepper.now - symptom.since > withinMs * 1e6;
    if (isLate && !isOverwritable) {
      if (fault !== injections.at(-1)) this.#deferred.add(fault);
    } else if (!this.#needsPatience(fault)) this.repaired.add(fault);
    else this.#overwritten.push({ signature: signatureOf(check, symptom), faults: [keyOf(fault)] });
  }

  #mayBeRepaired(check: Check, symptom: Lasting, fault: Injection): boolean {
    const isLast = this.#session.injections.at(-1) === fault;
    if (isLast && !check.reader.isOverwritable && !symptom.isEarly) return false;
    if (wasAwaited(check, symptom)) return true;
    // A kill has had its own restart, and further ones delay a periodic job.
    if (fault.effect === 'kill' || !fault.requests.has(symptom.request ?? '')) return false;
    return this.#restarts > symptom.restarts || this.#isUnusual(check, symptom);
  }

  #isUnusual(check: Check, symptom: Lasting): boolean {
    const ageMs = (this.#stepper.now - symptom.since) / 1e6;
    return wasAwaited(check, symptom) || !mayResolve(symptom) || ageMs > patienceMs(check.lagMs);
  }

  #review(): void {
    const { table } = this.#session;
    if (table === null) return;
    for (const fault of this.#answers.update()) this.repaired.add(fault);
    table.harmful.clear();
    for (const check of this.#checks) {
      for (const symptom of check.lasting.values()) {
        const [fault] = this.#candidates(symptom);
        const ageMs = (this.#stepper.now - symptom.since) / 1e6;
        if (ageMs > check.reader.withinMs && this.#endsRun(check, symptom, fault))
          this.#stepper.isEnded = true;
        if (fault === undefined || !this.#isUnusual(check, symptom)) continue;
        table.harmful.add(keyOf(fault));
      }
    }
    const suspects = this.suspicions(false).map(
      ({ signature, faults }) => `${signature} ${faults[0]}`,
    );
    const announced = this.#announced;
    this.#announced = [...new Set(suspects)].join();
    if (this.#announced !== announced) this.#onSuspicion?.();
  }

  /** Whether it spoils further trials, or its confirmation has to wait for this run. */
  #endsRun(check: Check, symptom: Lasting, fault: Injection | undefined): boolean {
    const { exploration, runtime } = this.#session.spec;
    if (symptom.hidesOthers) return true;
    if (exploration?.reported.includes(signatureOf(check, symptom))) return false;
    // If a request without a fault has failed too, a worker has probably stopped.
    const hasSpread = symptom.request !== undefined && !fault?.requests.has(symptom.request);
    return hasSpread || runtime === 'sim';
  }

  /** The faults that touched its request come first, and then the ones just before it. */
  #candidates({ request, faults }: Lasting): readonly Injection[] {
    const { injections, table } = this.#session;
    const before = injections.slice(0, faults).reverse();
    const later = injections.slice(faults).filter(({ point }) => point.phase === 'background');
    const touching = [...later, ...before].filter(({ requests }) => requests.has(request ?? ''));
    const likely = [...touching, ...before.slice(0, 1), ...later.slice(0, 1), ...before];
    return [...new Set(likely)].filter(({ id }) => table?.tried.has(id)).slice(0, CANDIDATES_MAX);
  }

  /** Takes in the final observations. */
  conclude(): void {
    for (const check of this.#checks) {
      this.#update(check, check.reader.read(QUIET_MS + patienceMs(check.lagMs)));
      this.#update(check, check.reader.read(), true);
    }
    for (const fault of this.#answers.update()) this.repaired.add(fault);
  }

  /** Oldest first. Before the final observations, a symptom within the usual lag is left out. */
  suspicions(isFinal: boolean): readonly Suspicion[] {
    const lasting = this.#checks
      .flatMap((check) => [...check.lasting.values()].map((symptom) => ({ check, symptom })))
      .filter(({ check, symptom }) => isFinal || this.#isUnusual(check, symptom))
      .sort((a, b) => a.symptom.since - b.symptom.since)
      .map(({ check, symptom }) => ({
        signature: signatureOf(check, symptom),
        faults: this.#candidates(symptom).map(keyOf),
      }));
    return [...lasting, ...this.#overwritten, ...this.#answers.suspicions];
  }

  /** The deferred faults, and those after a symptom that would look the same if they had caused it too. */
  get masked(): readonly Injection[] {
    const masks = this.#checks.flatMap(({ lasting }) =>
      [...lasting.values()].flatMap(({ hidesOthers, faults }) => (hidesOthers ? faults : [])),
    );
    return [...this.#deferred, ...this.#session.injections.slice(Math.min(...masks))];
  }
}

/** The cheaper checks go first, so that most of a wait is over before the parts are observed. */
function byCost(a: Check, b: Check): number {
  return Number(a.reader.hasParts === true) - Number(b.reader.hasParts === true);
}

function awaitsWhole({ reader }: Check): boolean {
  return reader.isAtomic === true && !reader.hasParts;
}

function wasAwaited({ lagMs }: Check, { request, isEarly }: Lasting): boolean {
  return isEarly || request === undefined || lagMs <= PROMPT_MS;
}

function pauseMs(elapsedMs: number): number {
  return Math.min(PAUSE_MS.maximum, Math.max(PAUSE_MS.minimum, Math.round(elapsedMs / 4)));
}

function patienceMs(lagMs: number): number {
  return 2 * lagMs + MARGIN_MS;
}

function signatureOf({ reader }: Check, { kind }: Symptom): string {
  return `${reader.check}/${kind}`;
}

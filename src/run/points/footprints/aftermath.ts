// Records what follows a request with a fault: its changes, its retry and the action's reads.

import { isHalfApplied } from '../../../../checkers/footprints/amounts.ts';
import {
  brokenReads,
  changesOf,
  hasFailed,
  needsRetry,
  responsesOf,
} from '../../../../checkers/footprints/classes.ts';
import {
  faultOf,
  hasSucceeded,
  isIdempotent,
  type Model,
} from '../../../../checkers/footprints/episodes.ts';
import { tablesIn } from '../../../../checkers/footprints/facts.ts';
import type { Reading } from '../../../../checkers/footprints/reading.ts';
import { hasForeignSteps } from '../../../../checkers/footprints/row-steps.ts';
import { staleReads } from '../../../../checkers/footprints/stale-reads.ts';
import { runDefaults } from '../../defaults.ts';
import type { Injection, PointSession } from '../session.ts';
import type { PreparedRequest, Sampler } from './sampler.ts';

/**
 * How long damage may take to disappear. An exploring run waits after each damaging fault, so it
 * waits briefly; a false alarm costs only a confirmation. That decides the verdict, so it waits
 * long enough for two turns of a job that runs every five seconds.
 */
const PATIENCE_MS = { tentative: 300, final: 10_000 };
/** The first pause between readings. Several must fit into `PATIENCE_MS.tentative`. */
const PAUSE_MS = 50;
/** No response, or one from a gateway: the service may be restarting. */
const UNAVAILABLE: readonly unknown[] = [null, 502, 503, 504];

export class Aftermath {
  /** False if a new request with the same values has failed too. */
  isServing: boolean | undefined;
  /** Whether later trials would inherit the damage. */
  isSpoiled = false;
  readonly #session: PointSession;
  readonly #sampler: Sampler;
  readonly #request: PreparedRequest;
  readonly #model: Model;

  constructor(session: PointSession, sampler: Sampler, request: PreparedRequest, model: Model) {
    this.#session = session;
    this.#sampler = sampler;
    this.#request = request;
    this.#model = model;
  }

  /** Returns false if the trial could not be recorded. */
  async record({ id, effect }: Injection): Promise<boolean> {
    const [sampler, request, model] = [this.#sampler, this.#request, this.#model];
    const { stepper, watch } = sampler;
    const fault = { id, effect, isTentative: this.#session.table !== null };
    const first = {
      stage: 'first',
      fault,
      hasCommitted: watch.hasCommitted,
      hasRepeatedWrite: sampler.hasRepeatedWrite(request.variant),
    } as const;
    if ((await sampler.read(request, first)) === null) return false;
    await this.#session.idle();
    const trial = sampler.episodeOf(request);
    let hasOpenTransaction = false;
    let isServed = responsesOf(trial).some(({ isOk }) => isOk) && effect !== 'kill';
    await this.#withoutRecoveryLimit(async () => {
      hasOpenTransaction =
        !model.leavesTransaction && !(await this.#await(() => !watch.hasOpenTransaction));
      if (hasOpenTransaction) return;
      if (!needsRetry(trial, model))
        await this.#awaitChanges(() => changesOf(trial, model).difference.isSame);
      const mustRead = !changesOf(trial, model).difference.isNothing;
      const couldRead = mustRead && (await this.#awaitReads());
      // A client cannot know that a failed request was stored, so it retries where that is normally safe.
      if (!needsRetry(trial, model) && !(hasFailed(trial, model) && isIdempotent(model))) return;
      isServed = await this.#retry(needsRetry(trial, model) || !model.refusesSecond);
      if (!isServed) return;
      await this.#awaitChanges(() => !isHalfApplied(trial, model));
      // A retry may add a duplicate that a read does not expect, or skip the update of a cache.
      if (couldRead) await this.#awaitReads();
    });
    if (isServed) stepper.live.recovery?.confirm();
    else await stepper.awaitService(request.variant);
    this.isSpoiled = hasOpenTransaction;
    if (!hasOpenTransaction) await this.#compareWithNewRequest(isServed);
    const { optional = [] } = this.#session.spec.exploration?.learned ?? {};
    const end = {
      stage: 'end',
      hasOpenTransaction,
      isServing: this.isServing ?? true,
      optional,
    } as const;
    if ((await sampler.read(request, end)) === null) return false;
    if (!fault.isTentative && !isServed && !this.isSpoiled) await this.#probeMissingWrites(id);
    return true;
  }

  /** A run with one fault has no other trial that could show that the missing rows are optional. */
  async #probeMissingWrites(id: string): Promise<void> {
    const [sampler, { variant }] = [this.#sampler, this.#request];
    const { missing, isNothing } = changesOf(
      sampler.episodeOf(this.#request),
      this.#model,
    ).difference;
    // A call has `"Order Details"` where a fact has `Order_Details`.
    const nameOf = (text: string): string | undefined =>
      text
        .replace(/".*"/, (quoted) => quoted.replace(/\s/g, '_'))
        .replaceAll('"', '')
        .toLowerCase()
        .split(/[ .]/)
        .at(-1);
    const tables = isNothing ? [] : tablesIn(missing).map(nameOf);
    for (const write of sampler.writesOf(variant) ?? []) {
      const probe = tables.includes(nameOf(write.name)) ? await sampler.begin(variant) : null;
      if (probe === null) continue;
      sampler.watch.failing = write;
      await sampler.sendFirst(probe);
      sampler.watch.failing = null;
      const fault = { id, effect: 'error', isTentative: true, isProbe: true } as const;
      await sampler.read(probe, { stage: 'first', fault });
    }
  }

  #withoutRecoveryLimit(work: () => Promise<void>): Promise<void> {
    return this.#sampler.stepper.live.recovery?.suspendDuring(work) ?? work();
  }

  /** Repeats `holds` until it is true, or the patience ends. `isExcused` postpones that end. */
  async #await(
    holds: () => boolean | Promise<boolean>,
    isExcused = (): boolean => false,
  ): Promise<boolean> {
    const { stepper } = this.#sampler;
    const patienceMs = this.#session.table === null ? PATIENCE_MS.final : PATIENCE_MS.tentative;
    const restartMs = stepper.live.recovery?.limitMs ?? runDefaults.recoverWithinMs;
    for (const from = stepper.now; !(await holds());) {
      const elapsedMs = (stepper.now - from) / 1e6;
      if (stepper.isStopped || elapsedMs >= (isExcused() ? restartMs : patienceMs)) return false;
      await stepper.sleep(Math.round(PAUSE_MS + elapsedMs / 3));
    }
    return true;
  }

  /** The application may complete or undo a request in the background. */
  async #awaitChanges(areRight: () => boolean): Promise<void> {
    if (areRight()) return;
    await this.#await(
      async () =>
        (await this.#sampler.read(this.#request, { stage: 'late' })) !== null &&
        areRight() &&
        !this.#needsBackground,
    );
  }

  /**
   * Whether this run must compare all background work with that after a request without a fault.
   * Until then, a repair and a fee of the same size look alike.
   */
  get #needsBackground(): boolean {
    const trial = this.#sampler.episodeOf(this.#request);
    return this.#session.table === null && hasForeignSteps(trial, this.#model);
  }

  /** Waits until the reads work and show the request. Returns whether they work. */
  async #awaitReads(): Promise<boolean> {
    const [trial, model] = [this.#sampler.episodeOf(this.#request), this.#model];
    await this.#await(
      async () => (await this.#read(this.#request)) && staleReads(trial, model).length === 0,
    );
    return brokenReads(trial, model).length === 0;
  }

  /** Returns whether all reads work. */
  async #read(request: PreparedRequest): Promise<boolean> {
    if (this.#model.reads.length === 0) return true;
    await this.#sampler.read(request, { stage: 'reads' });
    return brokenReads(this.#sampler.episodeOf(request), this.#model).length === 0;
  }

  /** Returns whether it succeeded. Without `mustSucceed`, any response of the service ends it. */
  async #retry(mustSucceed: boolean): Promise<boolean> {
    let last: Reading | undefined;
    const isUnavailable = (): boolean => UNAVAILABLE.includes(last?.responses?.[0]?.status);
    await this.#await(async () => {
      last = await this.#sampler.repeat(this.#request);
      return hasSucceeded(last) || !(mustSucceed || isUnavailable());
    }, isUnavailable);
    return hasSucceeded(last);
  }

  /** Distinguishes damage from an outage, a used-up resource and a value that drifts. */
  async #compareWithNewRequest(isServed: boolean): Promise<void> {
    const [sampler, request, model] = [this.#sampler, this.#request, this.#model];
    const trial = sampler.episodeOf(request);
    const isRefused = !isServed && needsRetry(trial, model);
    const hasBrokenRead = brokenReads(trial, model).length > 0;
    const { isSame, isNothing } = changesOf(trial, model).difference;
    const isStale = staleReads(trial, model).length > 0;
    const needsBackground = this.#needsBackground;
    const mayHaveAged =
      needsBackground ||
      isHalfApplied(trial, model) ||
      (!isSame && faultOf(trial)?.effect === 'late-reply');
    // A periodic job must run as often after the control as it did during the trial.
    const trialMs = needsBackground ? Math.round((sampler.stepper.now - request.beganAt) / 1e6) : 0;
    const differs = !(isSame || isNothing) || mayHaveAged;
    if (!isRefused && !hasBrokenRead && !isStale && !differs) return;
    const control = await sampler.control(request.variant);
    this.isServing = control !== null;
    if (control === null) return;
    if (isStale) await this.#read(control);
    if (mayHaveAged && this.#session.table === null) {
      // Background work has had time to change the trial's rows, so it gets time for the control's.
      await this.#withoutRecoveryLimit(() =>
        sampler.stepper.sleep(Math.max(PATIENCE_MS.final, trialMs)),
      );
      await sampler.read(control, { stage: 'late' });
    }
    if (isRefused) await sampler.repeat(request);
    if ((isRefused || hasBrokenRead) && !(await this.#read(request)))
      this.isSpoiled = !(await this.#read(control));
  }
}

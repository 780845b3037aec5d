// How each model stands: refuted by an anomaly that was found, else decided (decide/), and never
// taken to hold because nothing was found.

import { count } from '../../src/base/text.ts';
import type { Anomaly } from '../checker.ts';
import { sessionChecks } from '../sessions/index.ts';
import type { DecidedCondition, Outcome } from './decide/decide.ts';
import { decide } from './decide/decide.ts';
import type { Problem } from './decide/problem.ts';
import { excerpt, transactionsOf, withSources } from './excerpt.ts';
import type { Finding, Findings } from './findings.ts';
import { attempt, isLong, type Pulse, Stopped, withAllowance } from './limit.ts';
import { type Condition, MODELS, type ModelRecord } from './model-table.ts';
import {
  impliedModels,
  type Model,
  modelNames,
  type OrderNeeded,
  refutingAnomalies,
} from './models.ts';
import type { CheckPart, Deciding, DecisionInput, ModelStanding } from './standing.ts';
import { opIndex } from './transactions.ts';

/** What was found where no order of the versions satisfies a model. */
export const NO_VERSION_ORDER = 'no-version-order';

/** Which reads a condition looks at; see register-problem.ts. */
export type ReadsOfCondition = 'first' | 'all' | 'overwritten';

/** A history that is to be judged. */
export interface Case extends DecisionInput {
  /** What is to be decided, for the reads that a condition looks at and an order. */
  problem(reads: ReadsOfCondition, order: OrderNeeded): Problem;
  /** The strongest order in which the history is known to be serializable already. */
  readonly proven: OrderNeeded | undefined;
  /** Why read-uncommitted cannot be refuted, where it is open whose writes were read. */
  readonly doubt?: string | undefined;
  /** Undefined if excerpts prove nothing, because values repeat. */
  readonly checkPart: CheckPart | undefined;
  /** A cheap, incomplete proof of a model that no anomaly refutes. Values must be unique. */
  quickProof(model: ModelRecord): boolean;
  /** A cheap, incomplete search for operations that violate a model. */
  quickViolation?(model: Model): readonly number[] | undefined;
}

/** The allowance for each model of a short history, and for all models on one witness. */
const RANKING_WORK = { model: 10_000_000, witness: 100_000 } as const;
/** How many witnesses are checked against all models, and their largest size. */
const WITNESSES = { count: 2, size: 32 } as const;

/** One topological sort decides each of these. */
const CHEAP: readonly Model[] = [
  'strong-read-committed',
  'strong-session-read-committed',
  'read-committed',
  'strong-read-uncommitted',
  'strong-session-read-uncommitted',
  'read-uncommitted',
];

/** Conditions without INT: a transaction may see a key change. */
const CHANGING: ReadonlySet<Condition> = new Set([
  'read-committed',
  'cursor-stability',
  'monotonic-view',
  'monotonic-snapshot-read',
  'monotonic-atomic-view',
  'consistent-view',
]);

/** Conditions whose search is slow on long register histories, unless an order narrows it. */
const SLOW_WITHOUT_ORDER: ReadonlySet<Condition> = new Set([
  'snapshot-isolation',
  'prefix',
  'monotonic-snapshot-read',
]);
/** The models that are tried in their place, fastest first. */
const ORDERED = ['strong-snapshot-isolation', 'strong-session-snapshot-isolation'] as const;
/** The allowance for each of these attempts, in passes over the history. */
const ORDERED_PASSES = 2_000;

const SERIALIZABLE = {
  none: 'serializable',
  process: 'strong-session-serializable',
  realtime: 'strict-serializable',
} as const satisfies Record<OrderNeeded, Model>;

/** Whether a violation of the model by an excerpt is one by the whole history. */
export function showsInExcerpts(model: Model): boolean {
  return MODELS[model].condition !== 'read-uncommitted';
}

/** Decides models as they are asked for; the anomalies that were found must be known before. */
export class Verdicts implements Deciding {
  readonly decisive = new Set<string>();
  readonly refuted: Model[] = [];
  readonly #case: Case;
  readonly #known = new Map<Model, ModelStanding>();
  readonly #outcomes = new Map<string, Outcome>();

  constructor(judged: Case, findings: Findings) {
    this.#case = judged;
    const kinds = findings.kinds();
    for (const model of modelNames) {
      const by = kinds.find((kind) => refutingAnomalies(model).has(kind));
      if (by !== undefined) this.#known.set(model, { model, standing: 'refuted', by });
    }
    if (judged.proven !== undefined) this.hold(SERIALIZABLE[judged.proven]);
  }

  /**
   * Decides the wanted models, the strongest first, since one that holds settles many others. What
   * refutes one is added to `findings`.
   */
  decide(wanted: readonly Model[], findings: Findings | undefined): void {
    for (const model of modelNames.toReversed()) {
      if (wanted.includes(model)) this.#settle(model, findings, this.#case.pulse);
    }
    for (const model of modelNames) this.#refuteWithWeaker(model);
  }

  rank(witnesses: readonly Anomaly[]): void {
    const { table, pulse } = this.#case;
    if (isLong(table)) {
      attempt(() => this.#rankQuickly(witnesses));
      const onePass = withAllowance(pulse, this.#size());
      const nothing = withAllowance(pulse, 0);
      for (const model of [...CHEAP, ...modelNames]) {
        this.#settle(model, undefined, CHEAP.includes(model) ? onePass : nothing);
      }
    } else {
      for (const model of modelNames.toReversed()) {
        this.#settle(model, undefined, withAllowance(pulse, RANKING_WORK.model));
      }
    }
    for (const model of modelNames) this.#refuteWithWeaker(model);
  }

  /** Records a violation that was shown by other means. */
  refute(model: Model, by: string): void {
    if (this.#known.has(model)) return;
    this.refuted.push(model);
    this.#known.set(model, { model, standing: 'refuted', by });
  }

  standings(): readonly ModelStanding[] {
    return modelNames.map(
      (model) =>
        this.#known.get(model) ?? { model, standing: 'undecided', why: 'it was not requested' },
    );
  }

  #rankQuickly(witnesses: readonly Anomaly[]): void {
    const { table, pulse, checkPart } = this.#case;
    if (checkPart === undefined) return;
    const small = witnesses.filter(({ ops }) => ops.length <= WITNESSES.size);
    const ofEachKind = small.filter((one) => one === small.find(({ kind }) => kind === one.kind));
    for (const { ops } of ofEachKind.slice(0, WITNESSES.count)) {
      pulse();
      const txns = withSources(table, transactionsOf(table, ops));
      if (isLong({ count: txns.length })) continue;
      const limit = withAllowance(pulse, RANKING_WORK.witness);
      for (const one of checkPart(excerpt(table, txns), { everyModel: true }, limit).standings) {
        if (one.standing === 'refuted' && showsInExcerpts(one.model))
          this.refute(one.model, one.by);
      }
    }
    for (const model of [...Object.values(SERIALIZABLE).reverse(), ...CHEAP]) {
      if (this.#known.has(model)) continue;
      pulse();
      if (this.#case.quickProof(MODELS[model])) this.hold(model);
    }
  }

  #settle(model: Model, findings: Findings | undefined, pulse: Pulse): void {
    if (this.#known.has(model)) return;
    const standing = attempt(() => this.#decide(model, findings, pulse));
    if (standing instanceof Stopped) {
      this.#known.set(model, { model, standing: 'undecided', why: standing.message });
    } else if (standing.standing === 'holds') this.hold(model);
    else this.#known.set(model, standing);
  }

  /** The work of one pass over the history. */
  #size(): number {
    return this.#case.table.count + this.#case.table.mops.count;
  }

  /** Records that a model holds, and with it all that it implies. */
  hold(model: Model): void {
    for (const implied of impliedModels(model)) {
      if (!this.#known.has(implied))
        this.#known.set(implied, { model: implied, standing: 'holds' });
    }
  }

  #refuteWithWeaker(model: Model): void {
    if (this.#known.get(model)?.standing === 'refuted') return;
    for (const implied of impliedModels(model)) {
      const weaker = this.#known.get(implied);
      if (weaker?.standing === 'refuted') this.#known.set(model, { ...weaker, model });
    }
  }

  #decide(model: Model, findings: Findings | undefined, pulse: Pulse): ModelStanding {
    pulse(this.#size());
    const { condition, order }: ModelRecord = MODELS[model];
    if (condition === 'sessions') return this.#checkSessions(model, findings, pulse);
    const isSought = findings !== undefined && showsInExcerpts(model);
    const ops = isSought ? this.#case.quickViolation?.(model) : undefined;
    if (ops !== undefined) return this.#noVersionOrder(model, ops, findings);
    const outcome = this.#strongerProof(model, pulse) ?? this.#outcome(condition, order, pulse);
    switch (outcome.verdict) {
      case 'valid':
        if (outcome.isSerializable && !this.#known.has(SERIALIZABLE[order])) {
          this.hold(SERIALIZABLE[order]);
        }
        return { model, standing: 'holds' };
      case 'invalid':
        if (condition === 'read-uncommitted' && this.#case.doubt !== undefined) {
          return { model, standing: 'undecided', why: this.#case.doubt };
        }
        return this.#noVersionOrder(model, this.#opsOf(outcome.txns), findings);
      case 'unknown': {
        const { openCount } = outcome;
        const why =
          openCount === 0
            ? 'the budget ran out before the search began'
            : `the budget ran out with ${count(openCount, 'choice')} unresolved`;
        return { model, standing: 'undecided', why };
      }
    }
  }

  /**
   * A proof of a model that implies this one. Real-time or session order leaves far fewer version
   * orders to search. A violation of the stronger model says nothing about this one.
   */
  #strongerProof(model: Model, pulse: Pulse): Outcome | undefined {
    const { table, kind } = this.#case;
    const isSlow = kind === 'rw-register' && SLOW_WITHOUT_ORDER.has(MODELS[model].condition);
    if (!isSlow || !isLong(table)) return undefined;
    for (const stronger of ORDERED) {
      if (stronger === model || !impliedModels(stronger).has(model)) continue;
      // The search is sound only for a model that no known anomaly refutes.
      if (this.#known.has(stronger)) continue;
      if (this.#case.quickViolation?.(stronger) !== undefined) continue;
      const { condition, order } = MODELS[stronger];
      const limit = withAllowance(pulse, ORDERED_PASSES * this.#size());
      const outcome = attempt(() => this.#outcome(condition, order, limit));
      if (!(outcome instanceof Stopped) && outcome.verdict === 'valid') return outcome;
    }
    return undefined;
  }

  /** contradiction.ts shrinks and explains the anomaly later. */
  #noVersionOrder(
    model: Model,
    ops: readonly number[],
    findings: Findings | undefined,
  ): ModelStanding {
    this.refuted.push(model);
    const summary = `no version order satisfies ${model}`;
    this.#add(findings, { kind: NO_VERSION_ORDER, summary, ops, details: { model } });
    return { model, standing: 'refuted', by: NO_VERSION_ORDER };
  }

  #checkSessions(model: Model, findings: Findings | undefined, pulse: Pulse): ModelStanding {
    const check = sessionChecks[model];
    if (check === undefined) return { model, standing: 'undecided', why: 'it is not checked' };
    pulse(this.#size());
    const decision = check({ ...this.#case, pulse: (work = this.#size()) => pulse(work) });
    switch (decision.verdict) {
      case 'valid':
        return { model, standing: 'holds' };
      case 'invalid': {
        this.refuted.push(model);
        const { verdict: _, txns, ...finding } = decision;
        this.#add(findings, { ...finding, ops: this.#opsOf(txns) });
        return { model, standing: 'refuted', by: decision.kind };
      }
      case 'unknown':
        return { model, standing: 'undecided', why: decision.reason };
    }
  }

  #outcome(condition: DecidedCondition, order: OrderNeeded, pulse: Pulse): Outcome {
    const name = `${condition} ${order}`;
    const known = this.#outcomes.get(name);
    if (known !== undefined) return known;
    const reads =
      condition === 'read-uncommitted' ? 'overwritten' : CHANGING.has(condition) ? 'all' : 'first';
    const outcome = decide(this.#case.problem(reads, order), condition, pulse);
    this.#outcomes.set(name, outcome);
    return outcome;
  }

  #opsOf(txns: readonly number[]): readonly number[] {
    return txns.map((txn) => opIndex(this.#case.table, txn));
  }

  #add(findings: Findings | undefined, { kind, ...finding }: Finding & { kind: string }): void {
    if (findings === undefined) return;
    this.decisive.add(kind);
    findings.add(kind, () => finding);
  }
}

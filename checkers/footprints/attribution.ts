// Decides the damage of a trial whose amounts background work moves too. The request's own writes
// show the damage, and the work after a request without a fault shows whether it was repaired.

import { Background } from './background.ts';
import { type Alarm, classify, type DamageClass } from './classes.ts';
import {
  type Episode,
  faultOf,
  latestChanges,
  type Model,
  modelFor,
  readingsOf,
} from './episodes.ts';
import { areUsualRows, effectOf, type Footprint } from './facts.ts';
import {
  agree,
  isSlow,
  movedColumns,
  observedStep,
  ownSteps,
  rowsIn,
  type StepAt,
  stepsDuringRequests,
  withSteps,
} from './row-steps.ts';

/** A later write to a row that the request did not move cannot repair these. */
const SURPLUS: readonly DamageClass[] = ['stored-twice', 'twins-pass'];
const OF_AMOUNTS: readonly DamageClass[] = [
  ...SURPLUS,
  'half-applied',
  'not-stored',
  'retry-refused',
];

/** An alarm, with the view of the trial and the model that gave it. */
export interface AttributedDamage {
  readonly alarm: Alarm;
  readonly trial: Episode;
  readonly model: Model;
  /** Set if the view leaves out background work. Only a confirming run learns which work is usual. */
  readonly background?: 'suspected' | 'subtracted' | 'unexplained';
}

type Result = AttributedDamage | 'undecided' | null;

/** `optional` is as for `classify`. Null without damage. */
export function damageOf(trial: Episode, model: Model, optional: ReadonlySet<string>): Result {
  const resultOf = (view: Episode, learned: Model): Result => {
    const applied = modelFor(view, learned);
    const alarm = classify(view, applied, optional);
    return alarm === null || alarm === 'undecided' ? alarm : { alarm, trial: view, model: applied };
  };
  const observed = resultOf(trial, model);
  const latest = latestChanges(trial);
  if (observed === 'undecided' || latest?.steps === undefined) return observed;
  const backgrounds = new Map(
    movedColumns(model)
      .map((effect) => [effect, new Background(trial, model, effect)] as const)
      .filter(([, background]) => !background.hasUndoneAll),
  );
  const columns = [...backgrounds.keys()];
  const resultWith = (stepAt: StepAt): Result =>
    resultOf(withSteps(trial, columns, stepAt), bySteps(model, columns));
  const own = ownSteps(trial, model);
  const during = stepsDuringRequests(trial);
  const isTentative = faultOf(trial)?.isTentative === true;
  // Only an exploring run, which has no control, takes an estimate as a sign of background work.
  const hasBackground =
    !agree(trial, columns, observedStep, isTentative ? own : during) ||
    [...backgrounds.values()].some(({ isActive }) => isActive);
  const damage = hasBackground ? resultWith(own) : null;
  if (!isOfAmounts(damage)) return observed;
  if (isTentative)
    return observed === null || isOfAmounts(observed)
      ? observed
      : { ...damage, background: 'suspected' };

  const subtract = (...[reading, effect, row]: Parameters<StepAt>): number | undefined =>
    backgrounds.get(effect)?.subtractFrom(reading, row, own(reading, effect, row));
  const lasting = resultWith((...place) => subtract(...place) ?? own(...place));
  if (lasting !== 'undecided' && !isOfAmounts(lasting)) return lasting;
  if (
    lasting !== 'undecided' &&
    lasting.alarm.difference.missing.length === 0 &&
    mayBeReversed(damage, lasting)
  )
    return { ...lasting, alarm: { ...lasting.alarm, name: 'partly-doubled' } };
  const isSurplus = lasting !== 'undecided' && SURPLUS.includes(lasting.alarm.name);
  const isExplained = columns.every((effect) =>
    rowsIn(trial.readings, effect).every(
      (row) =>
        subtract(latest, effect, row) !== undefined ||
        (isSurplus && own(latest, effect, row) === 0),
    ),
  );
  if (isExplained && lasting !== 'undecided') return { ...lasting, background: 'subtracted' };
  // If the request made its usual writes, an odd step may be all the work of a job that overlapped it.
  const isEstimate = isSlow(trial) || !agree(trial, columns, own, during);
  const isCertain = !isEstimate || readingsOf(trial, 'first')[0]?.hasRepeatedWrite === true;
  const mayBeRepaired = !isOfAmounts(observed) || mayBeReversed(damage, observed);
  return isCertain && mayBeRepaired ? { ...damage, background: 'unexplained' } : observed;
}

function isOfAmounts(result: Result): result is AttributedDamage {
  return result !== null && result !== 'undecided' && OF_AMOUNTS.includes(result.alarm.name);
}

/** Whether the only duplicates of a doubled amount are entries, each beside a possible reversal. */
function mayBeReversed(own: AttributedDamage, { alarm, model }: AttributedDamage): boolean {
  const { expected, facts, difference } = alarm;
  const hasReversal = (effect: string): boolean =>
    model.entries.withAmount.includes(effect.slice(1)) &&
    !areUsualRows(expected.stable, facts, effect);
  return (
    own.alarm.difference.hasMovedTwice &&
    SURPLUS.includes(alarm.name) &&
    !difference.hasMovedTwice &&
    difference.extra.every((effect) => !effect.startsWith('+') || hasReversal(effect))
  );
}

/** The model that compares these columns by their steps only, although background work changes them. */
function bySteps(model: Model, columns: readonly string[]): Model {
  const isNewValue = (fact: string): boolean =>
    columns.some((effect) => fact.startsWith(`${effect} to `));
  const withoutValues = ({ stable, seen }: Footprint): Footprint => ({
    stable: Object.fromEntries(Object.entries(stable).filter(([fact]) => !isNewValue(fact))),
    seen,
  });
  return {
    ...model,
    once: withoutValues(model.once),
    twice: withoutValues(model.twice),
    transient: model.transient.filter((fact) => !columns.includes(effectOf(fact))),
  };
}

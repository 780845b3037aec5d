// By which checkers a history by itself is judged: those of the workload that was named, or of the
// one that its operations show.

import { independentKeys } from '../../../checkers/independent.ts';
import { findHistoryJudge, type HistorySettings } from '../../../workloads/histories.ts';
import { findWorkload } from '../../../workloads/index.ts';
import { UsageError } from '../../base/errors.ts';
import { hintFor } from '../../base/suggest.ts';
import { count, sentenceList } from '../../base/text.ts';
import type { HistoryJudging } from '../../check/judge-history-file.ts';
import { modelNames } from '../../check/model-names.ts';
import { createWork } from '../../check/rejudge.ts';
import { USUAL_EFFORT } from '../../check/watched-source.ts';
import type { History, Op } from '../../history/types.ts';
import type { Doubt } from '../../run/types.ts';
import { doubtRequired } from '../../run/verdict.ts';
import { type CheckOptions, judgedNames } from '../options/check.ts';
import { historySettings } from './history-options.ts';

const DEFAULT_WORKLOAD = 'register';
/** To find the strongest model that holds takes so many times as long as reading the history. */
const EVERY_MODEL_EFFORT = 2.5;

/**
 * How histories are judged under these options. Throws a `UsageError` for a name or a setting that
 * does not fit; where no workload is named, once the history is known.
 */
export function judgingBy(options: CheckOptions): (history: History) => HistoryJudging {
  const { workload } = options;
  if (workload !== null) judgingOf(workload, options, false);
  return (history) => {
    const found = workload === null ? workloadOf(history) : null;
    const name = workload ?? found ?? DEFAULT_WORKLOAD;
    const hasCalls = history.some(isCall);
    const judging = judgingOf(name, options, !hasCalls);
    const notes = [...judging.notes, ...passedOver(name, history, hasCalls)];
    if (found === null) return { ...judging, notes };
    const note = `judged as ${found}, as its operations look; --workload says otherwise`;
    return { ...judging, notes: [note, ...notes] };
  };
}

function isCall({ type, process }: Op): boolean {
  return type === 'invoke' && process !== 'nemesis';
}

function judgingOf(name: string, options: CheckOptions, hasNoCalls: boolean): HistoryJudging {
  const judge = findHistoryJudge(name);
  if (judge !== null) {
    const asked = historySettings(name, judge, options);
    const models = judge.settings.includes('consistency') ? modelsOf(asked) : [];
    const timeless = hasNoCalls ? models.map(withoutRealTime) : models;
    const isOther = timeless.some((model, at) => model !== models[at]);
    const settings = {
      ...asked,
      ...(isOther ? { consistency: [...new Set(timeless)] } : {}),
      everyModel: options.consistency === null,
    };
    const checkers = [independentKeys(judge.create(settings))];
    const doubts = (history: History) => doubtNothingDone(history, judge.judged);
    const by = settings.consistency?.join(', ');
    const note = `no calls are recorded, so that real time says nothing: judged by ${by}`;
    const judgesModels = models.length > 0 && options.consistency === null;
    const effort = judgesModels ? EVERY_MODEL_EFFORT : USUAL_EFFORT;
    return { checkers, doubts, notes: isOther ? [note] : [], effort };
  }
  const workload = findWorkload(name);
  if (workload === null) {
    const hint = modelNames().includes(name)
      ? `it is a model of one object: --model ${name}`
      : hintFor(name, judgedNames());
    throw new UsageError({ message: `unknown workload '${name}'`, hint });
  }
  historySettings(name, null, options);
  const seedless = { seed: 0, concurrency: 1, keys: 1, operationsPerKeyMax: 1, options: {} };
  const { checkers, required } = createWork(workload, seedless);
  const doubts = (history: History) => doubtRequired(history, required);
  return { checkers, doubts, notes: [], effort: USUAL_EFFORT };
}

function modelsOf({ consistency }: HistorySettings): readonly string[] {
  return consistency ?? ['strict-serializable'];
}

/**
 * The model to judge by where nobody knows when anything was called. A history can then have
 * happened in the order that a model with real time asks for exactly when the order of the sessions
 * allows it.
 */
function withoutRealTime(model: string): string {
  if (model === 'strict-serializable') return 'strong-session-serializable';
  return model.replace(/^strong-(?!session-)/, 'strong-session-');
}

/** Says what the checker of a workload does not look at. */
function passedOver(name: string, history: History, hasCalls: boolean): readonly string[] {
  const known = findHistoryJudge(name)?.functions;
  if (known === undefined) return [];
  const counts = new Map<string, number>();
  for (const { f, process, type } of history) {
    if (process === 'nemesis' || (type === 'invoke') !== hasCalls || known.includes(f)) continue;
    counts.set(f, (counts.get(f) ?? 0) + 1);
  }
  return [...counts].map(
    ([f, times]) =>
      `left out: ${count(times, 'operation')} ${f}; ${name} judges ${sentenceList(known)}`,
  );
}

/** The workload that operations like these are of; null where they do not tell. */
function workloadOf(history: History): string | null {
  for (const { process, value } of history) {
    if (process === 'nemesis' || !Array.isArray(value)) continue;
    for (const item of value) {
      const [kind, , seen] = Array.isArray(item) ? item : [];
      if (kind === 'append' || (kind === 'r' && Array.isArray(seen))) return 'list-append';
      if (kind === 'w' || (kind === 'r' && seen !== null && seen !== undefined)) {
        return 'rw-register';
      }
    }
  }
  return history.some(isAdd) && history.some(isReadOfMany) ? 'set-full' : null;
}

function isAdd({ f }: Op): boolean {
  return f === 'add';
}

function isReadOfMany({ f, type, value }: Op): boolean {
  return f === 'read' && type === 'ok' && Array.isArray(value);
}

/**
 * A checker that only objects to what it sees would call a history valid in which nothing
 * succeeded.
 */
function doubtNothingDone(history: History, judged?: readonly string[]): readonly Doubt[] {
  const says = ({ type, f, process }: Op) =>
    type === 'ok' && process !== 'nemesis' && judged?.includes(f) !== false;
  if (history.some(says)) return [];
  const what = judged === undefined ? 'operation' : judged.join(' or ');
  const text = `no ${what} succeeded, so there was nothing to judge`;
  return [{ code: 'required-operation-missing', text }];
}

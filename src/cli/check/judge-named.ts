// By which checkers a history by itself is judged: those of the workload that was named, or of the
// one that its operations show.

import type { Checker } from '../../../checkers/checker.ts';
import { independentKeys } from '../../../checkers/independent.ts';
import { jepsenKafkaChecker } from '../../../checkers/kafka-jepsen.ts';
import { statsChecker } from '../../../checkers/stats.ts';
import {
  findHistoryJudge,
  type HistorySettings,
  JEPSEN_KAFKA,
} from '../../../workloads/histories.ts';
import { findWorkload } from '../../../workloads/index.ts';
import { canOmitResults, recordedShapes } from '../../../workloads/recorded-results.ts';
import { UsageError } from '../../base/errors.ts';
import { hintFor } from '../../base/suggest.ts';
import { count, sentenceList } from '../../base/text.ts';
import { doubtContract } from '../../check/file-contract.ts';
import { checkFileShapes } from '../../check/file-shapes.ts';
import type { RecordedOptions } from '../../check/jepsen-store.ts';
import type { HistoryJudging } from '../../check/judge-history-file.ts';
import { modelNames } from '../../check/model-names.ts';
import { forRecordedValues, withoutReceipts } from '../../check/recorded-values.ts';
import { USUAL_EFFORT } from '../../check/watched-source.ts';
import type { PackedHistory } from '../../history/packed/packed-history.ts';
import { createWork } from '../../run/clients/create-work.ts';
import type { CheckOptions } from '../options/check.ts';
import { consistencyModels } from '../run/consistency-models.ts';
import { flagHints } from './flag-hints.ts';
import { historySettings } from './history-settings.ts';
import { fitsWorkload, hasKafkaMicroOps, recogniseWorkload } from './recognise-workload.ts';
import { judgedNames } from './workload-names.ts';

/** To find the strongest model that holds takes so many times as long as reading the history. */
const EVERY_MODEL_EFFORT = 2.5;

/**
 * From this length on, the terminal output omits models that `--consistency` does not require.
 * In a shorter history, omitting them would save little time.
 */
const REQUIRED_ONLY_EVENTS = 10_000;

interface HistoryShape {
  readonly hasCalls: boolean;
  readonly hasKeys: boolean;
  readonly length: number;
}

/**
 * How histories are judged under these options. Throws a `UsageError` for a name or a setting that
 * does not fit; where no workload is named, once the history is known. Flags override the `recorded`
 * options of a stored test.
 */
export function judgingBy(
  options: CheckOptions,
  recorded: RecordedOptions = {},
): (history: PackedHistory, file: string) => HistoryJudging {
  const { workload } = options;
  if (workload !== null)
    judgingOf(workload, options, { hasCalls: true, hasKeys: false, length: 0 });
  return (history, file) => {
    const isNamed = recorded.workload !== undefined && fitsWorkload(history, recorded.workload);
    const name = workload ?? (isNamed ? recorded.workload : recogniseWorkload(history, file));
    const hasCalls = history.kinds.some(({ isClient, type }) => isClient && type === 'invoke');
    const hasKeys = history.kinds.some(({ isClient, hasKey }) => isClient && hasKey);
    const taken = takeRecorded(name, options, recorded);
    const judging = judgingOf(name, taken.options, { hasCalls, hasKeys, length: history.length });
    const why = isNamed ? 'from the test name' : 'from the operations';
    const isWorthANote = workload === null && name !== 'register';
    const notes = [
      ...(isWorthANote ? [`detected workload ${name} ${why}; override with --workload`] : []),
      ...taken.notes,
      ...judging.notes,
      ...passedOver(name, history, hasCalls),
    ];
    const isJepsenKafka = name === 'kafka' && hasKafkaMicroOps(history);
    const { operations } = isJepsenKafka
      ? JEPSEN_KAFKA
      : (findHistoryJudge(name)?.contract ?? workNamed(name));
    const shapes = recordedShapes(name, operations);
    const { hasReceipts, malformed } = checkFileShapes(history, file, shapes, options.initial);
    const malformedWith = (literalCheckers: readonly Checker[]): HistoryJudging['malformed'] => {
      if (malformed === null) return undefined;
      const canBeOmitted = canOmitResults(name, malformed.areUpdates);
      return { ...malformed, canBeOmitted, literalCheckers };
    };
    if (isJepsenKafka) {
      const checkers = [jepsenKafkaChecker, statsChecker];
      return {
        ...judging,
        notes,
        checkers,
        malformed: malformedWith(checkers),
        doubts: () => doubtContract(history, JEPSEN_KAFKA),
      };
    }
    // The register's checker reads written values from the requests, and is faster without a copy.
    const needsRequests = hasReceipts && name !== 'register';
    const checkers = judging.checkers.map((checker) =>
      forRecordedValues(name, needsRequests ? withoutReceipts(operations, checker) : checker),
    );
    return {
      ...judging,
      notes,
      checkers,
      malformed: malformedWith(judging.checkers.map((checker) => forRecordedValues(name, checker))),
      hints: (anomalies) => flagHints(name, options, history, anomalies),
    };
  };
}

/** Adds the recorded options that apply to the workload and that no flag overrides. */
function takeRecorded(
  name: string,
  given: CheckOptions,
  { consistency, totalAmount }: RecordedOptions,
): { readonly options: CheckOptions; readonly notes: readonly string[] } {
  const takes = (setting: 'consistency' | 'totalAmount'): boolean =>
    given[setting] === null && findHistoryJudge(name)?.settings.includes(setting) === true;
  if (consistency !== undefined && takes('consistency')) {
    const text = consistency.join(',');
    const models = consistencyModels(text);
    if (!models.ok) {
      const message = `:consistency-models in jepsen.log: '${text}' ${models.problem}`;
      throw new UsageError({ message, hint: 'name the models with --consistency' });
    }
    const notes = [`using --consistency ${text}, from jepsen.log`];
    return { options: { ...given, consistency: models.value }, notes };
  }
  if (totalAmount !== undefined && takes('totalAmount')) {
    const notes = [`using --total-amount ${totalAmount}, from jepsen.log`];
    return { options: { ...given, totalAmount }, notes };
  }
  return { options: given, notes: [] };
}

function judgingOf(
  name: string,
  options: CheckOptions,
  { hasCalls, hasKeys, length }: HistoryShape,
): HistoryJudging {
  const judge = findHistoryJudge(name);
  if (judge !== null) {
    const asked = historySettings(name, judge, options);
    const models = judge.settings.includes('consistency') ? modelsOf(asked) : [];
    const timeless = hasCalls ? models : models.map(withoutRealTime);
    const isOther = timeless.some((model, at) => model !== models[at]);
    const settings = {
      ...asked,
      ...(isOther ? { consistency: [...new Set(timeless)] } : {}),
      everyModel: options.consistency === null,
      requiredOnly: !options.json && length >= REQUIRED_ONLY_EVENTS,
    };
    const checker = judge.create(settings);
    const checkers = [hasKeys ? independentKeys(checker) : checker];
    const contract = judge.contract ?? workNamed(name);
    const doubts = (history: PackedHistory) => doubtContract(history, contract, judge.substitutes);
    const by = settings.consistency?.join(', ');
    const note = `the history has no invocations, so real-time order is unknown: checking ${by}`;
    const judgesModels = models.length > 0 && options.consistency === null;
    const effort = judgesModels ? EVERY_MODEL_EFFORT : USUAL_EFFORT;
    return { workload: name, checkers, doubts, notes: isOther ? [note] : [], effort };
  }
  const work = workNamed(name);
  historySettings(name, null, options);
  const doubts = (history: PackedHistory) => doubtContract(history, work);
  return { workload: name, checkers: work.checkers, doubts, notes: [], effort: USUAL_EFFORT };
}

function workNamed(name: string) {
  const workload = findWorkload(name);
  if (workload === null) {
    const hint = modelNames().includes(name)
      ? `${name} is a single-object model: use --model ${name}`
      : hintFor(name, judgedNames());
    throw new UsageError({ message: `unknown workload '${name}'`, hint });
  }
  const seedless = { seed: 0, concurrency: 1, keys: 1, operationsPerKeyMax: 1, options: {} };
  return { ...createWork(workload, seedless), operations: workload.operations };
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
function passedOver(name: string, history: PackedHistory, hasCalls: boolean): readonly string[] {
  const known = findHistoryJudge(name)?.functions;
  if (known === undefined) return [];
  const counts = new Map<string, number>();
  for (const { f, isClient, type, count: times } of history.kinds) {
    if (!isClient || (type === 'invoke') !== hasCalls || known.includes(f)) continue;
    counts.set(f, (counts.get(f) ?? 0) + times);
  }
  return [...counts].map(
    ([f, times]) =>
      `ignored ${count(times, `${f} operation`)}; ${name} checks only ${sentenceList(known)}`,
  );
}

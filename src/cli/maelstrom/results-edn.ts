// The results of a run in the shape of Maelstrom's `results.edn`.

import { AVAILABILITY } from '../../../checkers/availability.ts';
import type { Verdict } from '../../../checkers/checker.ts';
import { statsChecker } from '../../../checkers/stats.ts';
import { objectIn } from '../../base/json.ts';
import type { Op } from '../../history/types.ts';
import type { RunResults, Traffic } from '../../results/run.ts';
import { judgeRun } from '../../run/judging/verdict.ts';
import { type Edn, EdnFloat, type EdnMap, prettyEdn } from './pretty-edn.ts';

const VALIDITY: Readonly<Record<Verdict, Edn>> = {
  valid: true,
  invalid: false,
  unknown: Symbol('unknown'),
};

/** The last `:valid?` is the run's verdict, on the last line as in Maelstrom. */
export function resultsEdn(results: RunResults, history: Iterable<Op>): string {
  const { checkers, doubts, messages, availability, verdict } = results;
  const reasons = doubts.map(({ code, text }) => ({ code: Symbol(code), text }));
  const document: EdnMap = {
    stats: statsOf(history, doubts),
    availability: {
      'valid?': VALIDITY[checkers[AVAILABILITY]?.verdict ?? 'valid'],
      'ok-fraction': new EdnFloat(availability ?? 1),
    },
    ...(messages === undefined ? {} : { net: netOf(messages) }),
    workload: workloadOf(checkers),
    ...(reasons.length === 0 ? {} : { ordeal: { 'valid?': VALIDITY.unknown, doubts: reasons } }),
    'valid?': VALIDITY[verdict],
  };
  return `${prettyEdn(document)}\n`;
}

function statsOf(history: Iterable<Op>, doubts: RunResults['doubts']): EdnMap {
  const all = noCounts();
  const countsByF = new Map<string, Counts>();
  for (const { process, type, f } of history) {
    if (process === 'nemesis' || type === 'invoke') continue;
    const own = countsByF.get(f) ?? noCounts();
    countsByF.set(f, own);
    for (const counts of [all, own]) {
      counts.count++;
      counts[`${type}-count`]++;
    }
  }
  const byF = [...countsByF].map(([f, counts]): [string, Edn] => [
    f,
    { 'valid?': VALIDITY[counts['ok-count'] > 0 ? 'valid' : 'unknown'], ...counts },
  ]);
  const isTested = doubts.every(({ code }) => code !== 'required-operation-missing');
  return {
    'valid?': VALIDITY[isTested ? 'valid' : 'unknown'],
    ...all,
    'by-f': Object.fromEntries(byF.sort(([a], [b]) => (a < b ? -1 : 1))),
  };
}

type Counts = Record<'count' | 'ok-count' | 'fail-count' | 'info-count', number>;

function noCounts(): Counts {
  return { count: 0, 'ok-count': 0, 'fail-count': 0, 'info-count': 0 };
}

function netOf({ all, clients, servers }: NonNullable<RunResults['messages']>): EdnMap {
  const counts = ({ sent, received }: Traffic): EdnMap => ({
    'send-count': sent,
    'recv-count': received,
    'msg-count': sent,
  });
  const withRatio = (traffic: Traffic): EdnMap =>
    traffic.perOperation === null
      ? counts(traffic)
      : { ...counts(traffic), 'msgs-per-op': new EdnFloat(traffic.perOperation) };
  return {
    all: withRatio(all),
    clients: counts(clients),
    servers: withRatio(servers),
    'valid?': true,
  };
}

/** Maelstrom has one checker for each workload, so the statistics of Ordeal's are merged. */
function workloadOf(checkers: RunResults['checkers']): EdnMap {
  const entries = Object.entries(checkers).filter(
    ([name]) => name !== statsChecker.name && name !== AVAILABILITY,
  );
  const statistics = entries.flatMap(([, result]) => Object.entries(objectIn(result.statistics)));
  const anomalies = entries.flatMap(([, result]) =>
    result.verdict === 'invalid' ? result.anomalies : [],
  );
  const kinds = [...new Set(anomalies.map(({ kind }) => kind))].map((kind) => Symbol(kind));
  return {
    'valid?': VALIDITY[judgeRun(Object.fromEntries(entries), []).verdict],
    ...Object.fromEntries(statistics),
    ...(kinds.length === 0 ? {} : { 'anomaly-types': kinds }),
  };
}

// Compares what each request changed after a fault with what it changes without one.

import { count } from '../../src/base/text.ts';
import type { Checker } from '../checker.ts';
import { type Episode, Episodes, faultOf } from './episodes.ts';
import { assess, unattributedReason } from './findings.ts';
import { FOOTPRINTS } from './reading.ts';

export const footprintsChecker: Checker = {
  name: FOOTPRINTS,
  promise: 'after a fault, a request is stored once, or can be retried',
  needsCompleteRun: false,
  check(history) {
    const episodes = new Episodes();
    for (const op of history) episodes.add(op);
    const { findings, undecided } = assess(episodes);
    const failing = findings.filter(({ finding }) => finding.fails);
    const unattributed = findings.filter(({ finding }) => finding.isUnattributed);
    const statistics = {
      trials: episodes.trials.length,
      'for-review': findings.length - failing.length - unattributed.length,
    };
    const isFinal = (trial: Episode): boolean => faultOf(trial)?.isTentative === false;
    const anomalies = failing
      .filter(({ trial }) => isFinal(trial))
      .map(({ trial: { ops }, finding }) => ({
        kind: finding.kind,
        summary: finding.summary,
        ops,
        details: finding,
      }));
    if (anomalies.length > 0) return { verdict: 'invalid', anomalies, statistics };
    // A confirmation can decide a tentative trial, but not make up for a failed reading.
    const open = undecided.find((trial) => isFinal(trial) || trial.unread.size > 0);
    if (open !== undefined) {
      const reason = `after the fault, the changes of ${open.action} could not be read, or a new request failed too`;
      return { verdict: 'unknown', reason, statistics };
    }
    if (unattributed[0] !== undefined) {
      const reason = unattributedReason(unattributed[0].finding, 'the fault is injected');
      return { verdict: 'unknown', reason, statistics };
    }
    const suspects = failing.length + undecided.length;
    if (suspects === 0) return { verdict: 'valid', statistics };
    const reason = `${count(suspects, 'fault')} may have caused damage, which a sweep confirms in further runs`;
    return { verdict: 'unknown', reason, cause: 'unconfirmed', statistics };
  },
};

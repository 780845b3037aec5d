// Results of a sweep, for tests of the code that presents them.

import { faultText } from '../../nemeses/parts/point-words.ts';
import type { CallPoint, PointFault } from '../../src/faults/vocabulary/point.ts';
import { CLIENT } from '../../src/runtime/abilities/points.ts';
import type { SweepResults } from '../../src/sweep/types.ts';

const link = { from: 'app', to: 'db' };

function callPoint(id: string, name: string, action: string): CallPoint {
  const path = [{ ...link, name: 'INSERT INTO charges' }];
  return { kind: 'calls', id, phase: 'action', action, call: { ...link, name }, path };
}

/** One violation at the call `name`, and `others` more points, each with a fault left to try. */
export function sampleSweep(others = 5, name = 'COMMIT'): SweepResults {
  const point = callPoint('c0ffee', name, 'order');
  const fault: PointFault = { point, effect: 'lost-reply' };
  return {
    verdict: 'invalid',
    system: 'shop',
    runtime: 'sim',
    seed: 1,
    selection: {},
    ending: 'time-limit',
    reasons: ['the time limit was reached'],
    notes: ['app → mail is encrypted'],
    checkers: { 'charged-once': 'invalid', stats: 'valid' },
    violations: [
      {
        signature: 'charged-once/duplicate-effect',
        text: `\`charged-once\` fails if ${faultText(fault)}`,
        summary: 'order 7 has 2 rows',
        faults: [fault],
        isConfirmed: true,
        similar: [{ point, effect: 'kill' }],
        calls: [
          { from: CLIENT, to: 'app', name: 'POST /orders', reply: 'ok' },
          { ...link, name: 'SELECT FROM charges', reply: 'empty', isConcurrent: true },
          { ...link, name: 'INSERT INTO charges', reply: 'ok' },
          { ...link, name, reply: 'ok', fault: 'lost-reply' },
          { from: 'app', to: 'queue', name: 'basic.deliver', reply: 'none', isDelivery: true },
        ],
        run: 'run-2',
        foundAfterMs: 4_000,
      },
    ],
    points: [
      { point, trials: { 'lost-reply': 'violated', kill: 'violated', hold: 'not-reached' } },
      ...Array.from({ length: others }, (_, index) => ({
        point: callPoint(`p${index}`, `UPDATE t${index}`, `refund-${Math.floor(index / 200)}`),
        cause: fault,
        trials: { error: 'passed', kill: 'pending' } as const,
      })),
    ],
    counts: {
      passed: others,
      violated: 2,
      inconclusive: 0,
      'not-reached': 1,
      skipped: 0,
      pending: others,
    },
    runs: [
      { directory: 'run-1', purpose: 'explore', verdict: 'invalid', faults: others + 2 },
      { directory: 'run-2', purpose: 'confirm', verdict: 'invalid', faults: 1 },
    ],
    durationMs: 12_000,
  };
}

/** Adds what sweeps have stored since they have levels. */
export function withLevels(results: SweepResults): SweepResults {
  const optional = { isRequired: false, result: 'not-run', tried: 0 } as const;
  return {
    ...results,
    levels: [
      { level: 'core', result: 'invalid', isRequired: true, faults: 4, tried: 4, estimatedMs: 0 },
      {
        ...optional,
        level: 'equivalent',
        result: 'incomplete',
        faults: 9,
        tried: 8,
        estimatedMs: 3_200,
      },
      { ...optional, level: 'startup', faults: 5_463, estimatedMs: 11e6 },
      { ...optional, level: 'files', faults: null, estimatedMs: 0 },
    ],
    opaqueLinks: ['app → mail'],
    suspects: ['`shipped` failed after `XACK` was lost'],
    points: [
      {
        point: { ...callPoint('b1', 'XACK', 'order'), phase: 'background' },
        trials: { error: 'skipped', outage: 'passed', kill: 'skipped' },
        levels: { error: 'equivalent', outage: 'equivalent', kill: 'core' },
      },
      ...results.points,
    ],
  };
}

/** A complete sweep with a violation, a review finding, an untested write and a clean action. */
export function footprintSweep(request = 'POST /orders'): SweepResults {
  const sample = sampleSweep(0);
  const damage = {
    action: 'order',
    request,
    response: 'status 500; the retry got status 409',
    expected: ['1 new row in orders', '1 new row in items'],
    actual: ['1 new row in orders'],
  };
  const violations = sample.violations.map((each) => ({
    ...each,
    signature: 'footprints/retry-refused:order',
    text: `the retry of ${request} is refused if COMMIT fails`,
    damage,
  }));
  const review = violations.map((each) => ({
    ...each,
    signature: 'footprints/partial:order',
    text: `${request} differs if COMMIT fails`,
    damage: { ...damage, actual: [] },
  }));
  const write = {
    signature: 'footprints/untested:login',
    request: 'POST /login',
    text: 'POST /login is untested: it does not repeat',
  };
  return {
    ...sample,
    ending: 'complete',
    reasons: [write.text],
    violations,
    footprints: { swept: ['order', 'refund'], untested: [write], review },
    points: [
      ...sample.points,
      { point: callPoint('beef', 'COMMIT', 'refund'), trials: { error: 'passed' } },
    ],
    counts: { ...sample.counts, passed: 1 },
  };
}

// Reports of runs with a planted bug, one for every workload: what broke stands first, and leads to
// its operations.

import { describe, expect, it } from 'vitest';
import { systems } from '../../systems/index.ts';
import { scaledRows } from '../support/tiers.ts';
import { openReport } from './support/browser.ts';
import { makeRun, specOf } from './support/runs.ts';
import { expectSound } from './support/sound-report.ts';
import { firstOfEach } from './support/workload-pairs.ts';

/** A bug that breaks the workload with this seed, and the kind of anomaly that is told first. */
const failing: Readonly<Record<string, readonly [bug: string, seed: number, kind: string]>> = {
  'raft-kv register': ['small-quorum', 1, 'nonlinearizable'],
  'raft-kv append': ['small-quorum', 1, 'incompatible-order'],
  'raft-kv json-kv': ['small-quorum', 1, 'nonlinearizable'],
  'two-phase-commit list-append': ['early-lock-release', 1, 'G1a'],
  'two-phase-commit rw-register': ['no-read-locks', 1, 'G-single-item'],
  'two-phase-commit bank': ['no-read-locks', 1, 'wrong-total'],
  'two-phase-commit atomic-commit': ['forget-decision', 1, 'split-decision'],
  'two-phase-commit write-skew': ['no-read-locks', 1, 'G2-item'],
  'lock-server lock': ['grant-both', 1, 'overlapping-leases'],
  'lock-server fenced-register': ['no-fencing', 1, 'lost-write'],
  'lock-server lock-queue': ['grant-both', 1, 'overtaken'],
  'lock-server lease': ['wall-clock-lease', 1, 'overlapping-leases'],
  'quorum-register eventual': ['no-read-repair', 1, 'disagreement'],
  'checkpoint-pipeline total-queue': ['published-early', 1, 'delivered-twice'],
  'gossip broadcast': ['no-refutation', 1, 'not-converged'],
  'gossip g-set': ['no-refutation', 1, 'not-converged'],
  'zab-kv watch': ['watch-after-read', 2, 'lost-event'],
  'regional-kv bounded-staleness': ['unbounded', 1, 'too-stale'],
  'sharded-counter counter': ['missing-bucket', 1, 'wrong-count'],
  'sharded-counter pn-counter': ['count-from-zero', 1, 'wrong-count'],
  'sharded-counter g-counter': ['merge-adds', 1, 'wrong-count'],
  'saga-outbox saga': ['no-compensation', 1, 'half-done'],
  'ring-kv rebalancing': ['new-owners-at-once', 1, 'nonlinearizable'],
  'load-balancer balancing': ['polite-worker', 1, 'served-while-drained'],
  'log-broker kafka': ['moving-offsets', 1, 'inconsistent-offsets'],
  'lookaside-cache caching': ['thundering-herd', 1, 'thundering-herd'],
  'log-search searching': ['partial-answer', 1, 'vanished'],
  'job-runner jobs': ['early-reduce', 1, 'lost-records'],
  'file-store files': ['own-order', 1, 'moved-record'],
};

describe('the report of a run', () => {
  it('that fails is looked at for every workload', () => {
    const tried = Object.keys(failing).map((pair) => pair.split(' ')[1]);
    expect(tried).toEqual(firstOfEach.map(([, workload]) => workload));
  });

  it.each(scaledRows(Object.entries(failing)))(
    'of %s with planted bug %s opens',
    async (pair, [bug, seed, kind]) => {
      const [system = '', workload = ''] = pair.split(' ');
      const entry = systems.get(system)?.bugs.find(({ name }) => name === bug);
      if (entry === undefined) throw new Error(`${system} has no bug ${bug}`);
      const { nodes = 5, rate = 200, concurrency = 16, options = {} } = entry.settings ?? {};
      const { maxStaleness } = entry;
      const { report, results } = await makeRun(
        specOf({
          ...{ system, workload, seed, nodes, rate, concurrency, options },
          ...{ bugs: [bug], nemesis: entry.nemesis, timeLimitMs: 8000 },
          ...(maxStaleness === undefined ? {} : { settings: { maxStaleness } }),
        }),
        true,
      );
      expect(results.verdict).toBe('invalid');
      const open = await openReport(report);
      const { page } = open;
      expect(await page.textContent('.verdict')).toContain('invalid');
      expect(await page.textContent('#story dl.account a')).toBe(kind);
      expect(await page.textContent('#story')).toContain(
        `Planted bug${bug} was enabled. ${entry.breaks}`,
      );
      expect(await page.locator('#story tr[data-op]').count()).toBeGreaterThan(0);
      expect(await page.textContent('#repeat')).toContain(`--bug ${bug}`);
      // The explanation of the first anomaly is open, and its operations lead to the timeline.
      expect(await page.locator('#anomaly-1').getAttribute('open')).not.toBeNull();
      await expectSound(open);
      await page.locator('#story tr[data-op]').last().focus();
      await page.keyboard.press('Enter');
      expect(await page.locator('#details h3').count()).toBe(1);
    },
  );
});

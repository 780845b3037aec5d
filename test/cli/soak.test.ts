import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LONG_HISTORY_EVENTS } from '../../src/history/long-history.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { ordeal } from './support/ordeal.ts';

test('a long run finds a late violation, and is checked again in a small heap', {
  timeout: 300_000,
}, async () => {
  const out = temporaryFolder('soak');
  const run = await ordeal([
    ...['run', '--config', 'bench/soak/ordeal.config.ts', '--runtime', 'sim', '--seed', '1'],
    ...['--workload', 'list-append', '--nemesis', 'kill,partition', '--op-timeout', '500ms'],
    ...['--rate', '500', '--time-limit', '240s', '--option', 'bug-after=200'],
    ...['--out', out, '--json'],
  ]);
  expect(run.exitCode, run.stderr).toBe(1);
  const { checkers, operations, doubts } = JSON.parse(run.stdout).results;
  expect(doubts).toEqual([]);
  expect(operations.info).toBeGreaterThan(1_000);
  expect(checkers.stats.statistics.overall).toMatchObject(operations);
  expect(Math.min(...checkers['list-append'].anomalies[0].ops)).toBeGreaterThan(
    LONG_HISTORY_EVENTS,
  );

  const env = { NODE_OPTIONS: '--max-old-space-size=80' };
  const again = await ordeal(['check', join(out, 'latest'), '--json'], env);
  // A diagnosis needs the whole history, which does not fit in this heap.
  const { diagnoses, unclassified: _, ...undiagnosed } = checkers['list-append'];
  expect(diagnoses).toMatchObject([{ id: 'lost-write' }]);
  expect(JSON.parse(again.stdout).results.checkers).toEqual({
    ...checkers,
    'list-append': undiagnosed,
  });

  const loaded = await ordeal(['check', join(out, 'latest'), '--json']);
  const whole = JSON.parse(loaded.stdout).results.checkers['list-append'];
  expect(whole.statistics).toMatchObject({
    not: checkers['list-append'].statistics.not,
    'not-examined': [],
  });
});

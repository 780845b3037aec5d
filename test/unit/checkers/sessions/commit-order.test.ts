import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkSessionIsolation } from '../../../../checkers/sessions/session-isolation.ts';
import { scaled } from '../../../support/tiers.ts';
import { hasCommitOrder, worldOf } from './definitions.ts';
import { sessionHistories } from './histories.ts';

describe('commit orders of Biswas and Enea', () => {
  test.each(['read-committed', 'read-atomic', 'causal'] as const)(
    '%s is what trying every order says',
    (model) => {
      const verdicts = { valid: 0, invalid: 0, unknown: 0 };
      fc.assert(
        fc.property(sessionHistories, (history) => {
          const world = worldOf(history);
          const holds = world !== null && hasCommitOrder(world, model);
          const { verdict } = checkSessionIsolation(history, model);
          verdicts[verdict] += 1;
          if (history.every(({ type }) => type !== 'ok')) {
            expect(verdict).toBe('unknown');
            return;
          }
          expect(verdict).toBe(holds ? 'valid' : 'invalid');
        }),
        { numRuns: Number(process.env['ORACLE_RUNS'] ?? scaled(500)), seed: 1 },
      );
      expect(verdicts.valid).toBeGreaterThan(scaled(100));
      expect(verdicts.invalid).toBeGreaterThan(scaled(100));
    },
  );
});

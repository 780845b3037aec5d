// A generated plan waits for the recovery of a simulated application.

import { describe, expect, it } from 'vitest';
import { KILLS, project } from '../support/recovering-app.ts';
import { run } from './support/recovery-run.ts';

describe('a generated plan', () => {
  it('waits for a slow recovery, and its resolved times give the same history', async () => {
    const folder = project('slow-recovery');
    const { verdict, faults, stored } = await run(folder, KILLS);
    expect(verdict).toBe('valid');
    expect(Math.max(...faults.map(({ recovery }) => recovery.afterMs))).toBeGreaterThan(7_000);
    expect(new Set(faults.map(({ recovery }) => recovery.outcome))).toEqual(new Set(['recovered']));
    expect(stored('report.html')).toContain('recovered in ');
    const again = await run(folder, [...KILLS, '--plan', stored('plan.json')]);
    expect(again.stored('history.jsonl')).toBe(stored('history.jsonl'));
  });
});

// A sweep of calls names the step of a race, and no step if the failure needs no fault.

import { describe, expect, it } from 'vitest';
import { sweptApp } from '../support/swept-app.ts';
import { LONG, sweep, testFlaws } from './support/call-sweep.ts';

describe('a violation', () => {
  testFlaws({
    race: ['sell', '`stock` fails if `POST /sell` after `POST /stock` is held'],
  });

  it('that needs no fault is not blamed on a step', LONG, async () => {
    const { violations, counts } = await sweep(sweptApp('always', ['pay']));
    expect(violations).toMatchObject([{ text: '`charged-once` fails without any fault' }]);
    expect(counts.passed).toBe(0);
  });
});

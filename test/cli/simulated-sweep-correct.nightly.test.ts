// A sweep of calls completes on a correct application.

import { describe, expect, it } from 'vitest';
import { sweptApp } from '../support/swept-app.ts';
import { LONG, sweep } from './support/call-sweep.ts';

describe('coverage', () => {
  it('is complete for a correct application', LONG, async () => {
    const { verdict, counts } = await sweep(sweptApp('none', ['order', 'pay', 'sell', 'tip']));
    expect([verdict, counts.pending, counts.skipped]).toEqual(['valid', 0, 0]);
  });
});

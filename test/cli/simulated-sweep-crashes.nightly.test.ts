// A sweep of calls finds the steps at which a crash or a hang does damage.

import { describe } from 'vitest';
import { testFlaws } from './support/call-sweep.ts';

describe('a violation', () => {
  testFlaws({
    gap: ['order', '`billed` fails if app is killed on completing `POST /add/orders`'],
    wedge: ['sell', '`recovery` fails if `POST /stock` is lost'],
    crash: ['pay', '`recovery` fails if `POST /append/charges` is lost'],
    migration: [
      'tip',
      '`recovery` fails if app is killed on completing `POST /create/table` after `POST /read/migrations` (app → store, in the first start)',
    ],
  });
});

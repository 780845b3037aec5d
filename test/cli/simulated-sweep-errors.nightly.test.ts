// A sweep of calls finds mishandled errors and lost replies.

import { describe, expect, it } from 'vitest';
import { sweptApp } from '../support/swept-app.ts';
import { LONG, sweep, testFlaws } from './support/call-sweep.ts';

describe('a violation', () => {
  testFlaws({
    handler: [
      'pay',
      '`refunded` fails if the reply to `POST /append/charges` is lost (app → store, in the action `pay`), and then `POST /remove/charges` after `POST /append/charges` is lost (app → store, in the action `pay`)',
    ],
    'early-ack': [
      'order',
      'fails if the reply to `POST /remove/jobs` after `POST /peek/jobs` is lost (app → store, in the background)',
    ],
    // The indeterminate requests of the whole run would explain the surplus.
    sum: [
      'tip',
      '`tips` fails if the reply to `POST /append/tips` after `POST /read/limits` is lost',
    ],
    'ignored-error': ['pay', '`charged-once` fails if `POST /append/charges` returns an error'],
    // The next request with the same values repairs the copy.
    'stale-copy': ['rename', '`copied` fails if `POST /put/copies` after `POST /put/names`'],
  });

  it('of a register is read before the next write', LONG, async () => {
    const register = {
      read: { post: '/load', body: { key: '{key}' }, value: '$.value' },
      write: { post: '/save', body: { key: '{key}', value: '{value}' } },
    };
    const system = { actions: undefined, checks: undefined, client: { http: { register } } };
    const folder = sweptApp('ignored-error', [], { system });
    const { violations } = await sweep(folder, '--bail', '--points', 'calls');
    expect(violations[0].text).toContain('`POST /put/values` returns an error');
  });
});

// A live log forgets old actions, and restores them from the history.

import { expect, it, vi } from 'vitest';
import { RuleLog } from '../../../checkers/rules/rule-log.ts';

it('reads the history once, and only when all actions are needed', () => {
  const [history, whole, live] = [[], new RuleLog(), new RuleLog()];
  const read = vi.fn(() => history);
  live.useHistory(read);
  const record = (type, process, id) => {
    const op = { index: history.length, time: 0, type, process, f: 'order', value: { id } };
    for (const each of [history, whole, live]) each.push(op);
  };
  record('invoke', 1, 'slow');
  for (let id = 0; id < 5_000; id++) {
    record('invoke', 0, id);
    record(id === 3 ? 'ok' : 'fail', 0, id);
  }
  expect(live.lastAcknowledged('order').id).toBe('3');
  expect(read).not.toHaveBeenCalled();
  expect(live.actions('order')).toHaveLength(5_001);
  record('ok', 1, 'slow');
  expect(live.allActions()).toEqual(whole.allActions());
  expect(read).toHaveBeenCalledOnce();
});

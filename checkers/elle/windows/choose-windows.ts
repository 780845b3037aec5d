// Chooses windows such that every violation of strict serializability is within one of them.
//
// Anomalies other than cycles concern one key, and a window holds all of a key's history. For
// cycles, treat a path through indeterminate transactions as one edge, and take a shortest cycle of
// committed transactions. If A returned before B began, B must directly follow A, or the real-time
// edge would be a shortcut. Two such pairs A < B and C < D imply A < D or C < B, so there is at most
// one. All transactions except B therefore overlap, and are in progress at one moment. Each
// dependency of the cycle ends in one of them, or in an indeterminate transaction that leads to
// one. So the keys of these transactions suffice, however long ago the others ran.
//
// The final reads would load every key a second time. After the last write, though, only reads are
// in progress, and such a dependency can only come from an indeterminate transaction. A key is
// therefore loaded again only if a late read ends in an indeterminate append.

import type { Op, Process } from '../../../src/history/types.ts';
import type { KeyIndex } from '../../windows/key-index.ts';
import { AppendWindow } from './append-window.ts';
import { keysOf } from './projection.ts';

/**
 * Divides the history into periods, each of which adds keys with `windowEvents` events. `lastWrite`
 * is the index of the last event of any transaction that appends.
 */
export function* chooseWindows(
  history: Iterable<Op>,
  index: KeyIndex,
  windowEvents: number,
  lastWrite: number,
): Generator<AppendWindow> {
  const open = new Map<Process, readonly string[]>();
  const neededAgain = new Set<string>();
  let keys = new Set<string>();
  let first = 0;
  let events = 0;
  let position = -1;
  /** The position of the first invocation after the last write, once it is reached. */
  let readsFrom: number | null = null;
  const isNeeded = (key: string): boolean =>
    readsFrom === null || neededAgain.has(key) || index.firstPositionOf(key) >= readsFrom;
  for (const op of history) {
    position++;
    if (op.type !== 'invoke' || op.process === 'nemesis') {
      open.delete(op.process);
      continue;
    }
    if (readsFrom === null && op.index > lastWrite) readsFrom = position;
    if (events >= windowEvents || readsFrom === position) {
      const window = new AppendWindow(index, { first, last: op.index - 1, keys });
      for (const key of window.keysReadFromIndeterminate(lastWrite)) neededAgain.add(key);
      yield window;
      keys = new Set([...open.values()].flat());
      first = op.index;
      events = 0;
    }
    const used = keysOf(op).filter(isNeeded);
    open.set(op.process, used);
    for (const key of used) {
      if (!keys.has(key)) events += index.eventsOn(key);
      keys.add(key);
    }
  }
  yield new AppendWindow(index, { first, last: Infinity, keys });
}

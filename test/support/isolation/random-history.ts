// Small random histories of transactions: 2 to 5 of them on 1 to 3 keys. Half come from a store
// that isolates them more or less, the others show values at random; a few reads are spoilt
// afterwards. There are blind writes, values written twice, failed and indeterminate transactions,
// processes that go on, and transactions that overlap or do not.

import type { Json } from '../../../src/base/json.ts';
import type { History, Op } from '../../../src/history/types.ts';
import { type Draw, pick } from './draws.ts';
import { type Plan, performed } from './simulated-store.ts';
import type { ObjectKind } from './small-history.ts';

/** A history that a seed decides. */
export function randomHistory(kind: ObjectKind, draw: Draw): History {
  const plans = plansOf(kind, draw);
  const values = performed(kind, plans, draw);
  if (draw(2) === 0) spoil(kind, plans, values, draw);
  return recorded(kind, plans, values, draw);
}

function plansOf(kind: ObjectKind, draw: Draw): readonly Plan[] {
  const keys = pick([1, 2, 2, 3], draw);
  const count = pick([2, 3, 4, 4, 5, 5, 5], draw);
  const processes = draw(2) === 0 ? count : 1 + draw(count);
  const repeats = draw(5) === 0;
  const writesOften = draw(2) === 0;
  const written = new Map<number, number>();
  const nextValue = (key: number) => {
    const last = written.get(key) ?? 0;
    // Now and then a value that the key has had before.
    if (repeats && last > 0 && draw(3) === 0) return 1 + draw(last);
    written.set(key, last + 1);
    return last + 1;
  };
  const free = Array.from({ length: processes }, (_, process) => ({ process, at: 0 }));
  return Array.from({ length: count }, (): Plan => {
    const thread = pick(free, draw);
    const begin = thread.at + draw(4);
    const end = begin + 1 + draw(8);
    const outcome = draw(8) === 0 ? 'info' : draw(10) === 0 ? 'fail' : 'ok';
    const { process } = thread;
    thread.at = end;
    // An indeterminate transaction was its process's last one.
    if (outcome === 'info') thread.process += processes;
    const operations = Array.from({ length: 1 + Math.max(draw(4), draw(5)) }, () => {
      const key = draw(keys);
      const writes = draw(writesOften ? 4 : 5) < 2;
      return writes
        ? { f: WRITES[kind], key, value: nextValue(key) }
        : { f: 'r', key, value: null };
    });
    return { process, begin, end, outcome, operations };
  });
}

const WRITES = { 'rw-register': 'w', 'list-append': 'append' } as const;

/** Changes what one read has shown. */
function spoil(kind: ObjectKind, plans: readonly Plan[], results: Json[][], draw: Draw): void {
  const reads = plans.flatMap(({ operations }, txn) =>
    operations.flatMap((operation, at) => (operation.f === 'r' ? { txn, at, operation } : [])),
  );
  if (reads.length === 0) return;
  const { txn, at, operation } = pick(reads, draw);
  const others = [null, ...plans.flatMap((plan) => plan.operations.filter((o) => o.f !== 'r'))]
    .filter((other) => other === null || other.key === operation.key)
    .map((other) => other?.value ?? null);
  const shown = results[txn]![at]!;
  if (kind === 'rw-register') results[txn]![at] = draw(40) === 0 ? 99 : pick(others, draw);
  else if (Array.isArray(shown) && shown.length > 0) results[txn]![at] = shown.slice(0, -1);
  else results[txn]![at] = others.slice(1, 2);
}

function recorded(
  kind: ObjectKind,
  plans: readonly Plan[],
  results: readonly Json[][],
  draw: Draw,
): History {
  const events = plans.flatMap(({ process, begin, end, outcome, operations }, txn) => {
    const asked = operations.map(({ f, key, value }): Json => [f, key, value]);
    const seen = operations.map(({ f, key }, at): Json => [f, key, results[txn]![at]!]);
    const tells = outcome === 'ok' || (kind === 'list-append' && draw(3) === 0);
    const invoke = { at: begin, process, type: 'invoke' as const, value: asked };
    // Some never return.
    if (outcome === 'info' && draw(3) === 0) return [invoke];
    return [invoke, { at: end, process, type: outcome, value: tells ? seen : asked }];
  });
  // At one moment transactions end before others begin.
  const order = events.sort(
    (a, b) => a.at - b.at || Number(a.type === 'invoke') - Number(b.type === 'invoke'),
  );
  return order.map(({ at, process, type, value }, index): Op => {
    return { index, time: 1000 * at + index, type, process, f: 'txn', value };
  });
}

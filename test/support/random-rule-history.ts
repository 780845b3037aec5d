// Random histories of a periodic business rule, with overlapping observations and occasional bugs.

const ORDER = { action: 'order', request: 'POST /orders' };

export const PERIODIC_CONDITIONS = [
  ...['exactlyOnce', 'atLeastOnce', 'atMostOnce', 'notIfFailed'].flatMap((kind) => [
    { kind, ...ORDER },
    { kind, ...ORDER, by: 'cart' },
  ]),
  { kind: 'sum', total: 0 },
  { kind: 'sum', total: 'unchanged' },
  ...[1, -1].map((sign) => ({
    kind: 'change',
    terms: [{ action: 'order', value: 'amount', sign }],
  })),
];

/** Each observation has all its rows, as in the histories of older releases. */
export function randomRuleHistory(random, condition) {
  const history = [];
  const add = (op) => history.push({ ...op, index: history.length, time: history.length });
  const odds = random.pick([6, 20, 200]);
  const rarely = () => random.int(odds) === 0;
  const isInText = random.int(4) === 0;
  const rows = Array(random.pick([0, 7, 40])).fill(0);
  const rowsOf = ({ id, amount }) => {
    if (condition.kind === 'sum') return [amount, -amount];
    if (condition.kind === 'change') return [condition.terms[0].sign * amount];
    return [isInText === rarely() ? id : `mail ${id}`];
  };
  function* order(process) {
    const value = { id: 1e9 + history.length, amount: (random.int(9) - 2) / 2 };
    const op = { process, f: rarely() ? 'other' : 'order', value };
    const type = random.pick(['ok', 'ok', 'ok', 'fail', 'info']);
    yield add({ ...op, type: 'invoke' });
    if (type === 'ok' || (type === 'info' && random.int(2) === 0) || rarely())
      rows.push(...rowsOf(value));
    const isRetried = rarely();
    if (isRetried) rows.push(...rowsOf({ ...value, id: value.id + random.pick([0, 5e8]) }));
    yield;
    const captures =
      type === 'ok' || random.int(2) === 0 ? { cart: rarely() ? 1e9 + 2 : value.id } : {};
    add({ ...op, type, notes: { captures, ...(isRetried && { attempts: [{}, {}] }) } });
  }
  function* observe(process, f = 'observe') {
    const op = { process, f, key: 'rule' };
    yield add({ ...op, type: 'invoke' });
    const value = random.shuffle(rarely() ? rows.slice(0, -1) : [...rows]);
    if (rarely()) value.push(random.pick([null, { a: 1 }, '{"a":1}', rows.at(-1) ?? 0]));
    yield;
    const notes = random.pick([{}, {}, {}, { total: value.length + 1 }, { mayBePartial: 'paged' }]);
    add(rarely() ? { ...op, type: 'fail' } : { ...op, type: 'ok', value, notes });
  }
  Array.from(observe(0));
  const running = [];
  for (let step = 0; step < 50; step++) {
    const process = random.int(4);
    running[process] ??= random.pick([order, observe])(process);
    if (running[process].next().done) running[process] = null;
  }
  Array.from(observe(4, 'observe-final'));
  return history;
}

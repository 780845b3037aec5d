// The stores that nodes of Maelstrom's protocol share, each held to its name.

import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../src/base/json.ts';
import { createRandom } from '../../../../src/base/random.ts';
import type { Body } from '../../../../src/node/types.ts';
import { createServices, type Service } from '../../../../src/runtime/stdio/services.ts';

const ask = (name: string) => createServices(createRandom(1)).get(name) as Service;
const write = (value: Json): Body => ({ type: 'write', key: 'k', value });
const read: Body = { type: 'read', key: 'k' };

describe('every store', () => {
  it.each(['lin-kv', 'seq-kv', 'lww-kv'])('%s: refuses what it has to', (name) => {
    const store = ask(name);
    expect(store('n0', read)).toMatchObject({ type: 'error', code: 20 });
    const cas = { type: 'cas', key: 'k', from: 1, to: 2 };
    expect(store('n0', cas)).toMatchObject({ code: 20 });
    expect(store('n0', { ...cas, create_if_not_exists: true })).toEqual({ type: 'cas_ok' });
    expect(store('n0', { type: 'drop' })).toMatchObject({ code: 10 });
  });
});

it('lin-kv shows what was written last, and changes it at one stroke', () => {
  const store = ask('lin-kv');
  store('n0', write([1]));
  expect(store('n1', read)).toEqual({ type: 'read_ok', value: [1] });
  const cas = { type: 'cas', key: 'k', from: [2], to: [3] };
  expect(store('n1', cas)).toMatchObject({ code: 22 });
  expect(store('n1', { ...cas, from: [1] })).toEqual({ type: 'cas_ok' });
  expect(store('n0', read)).toEqual({ type: 'read_ok', value: [3] });
});

it('compares keys and values whatever the order of their maps, but not of their lists', () => {
  const store = ask('lin-kv');
  store('n0', { type: 'write', key: { x: 1, y: 2 }, value: { a: [{ c: 1, d: 2 }, 3], b: 2 } });
  const cas = { type: 'cas', key: { y: 2, x: 1 }, to: 0 };
  expect(store('n1', { ...cas, from: { b: 2, a: [3, { d: 2, c: 1 }] } })).toMatchObject({
    code: 22,
  });
  expect(store('n1', { ...cas, from: { b: 2, a: [{ d: 2, c: 1 }, 3] } })).toEqual({
    type: 'cas_ok',
  });
});

it('seq-kv may lag behind, but goes back for nobody, and shows everybody their own writes', () => {
  const store = ask('seq-kv');
  const seen: number[] = [];
  for (let value = 1; value <= 300; value++) {
    store('n0', write(value));
    expect(store('n0', read)).toEqual({ type: 'read_ok', value });
    const { value: other } = store('n1', read);
    if (typeof other === 'number') seen.push(other);
  }
  expect(seen).toEqual([...seen].sort((a, b) => a - b));
  expect(seen.some((value, turn) => value < turn + 1)).toBe(true);
});

it('lww-kv may go back, and settles on what was written last', () => {
  const store = ask('lww-kv');
  for (let value = 1; value <= 20; value++) store('n0', write(value));
  const seen = Array.from({ length: 500 }, () => store('n1', read)['value']);
  expect(seen.at(-1)).toBe(20);
  expect(new Set(seen).size).toBeGreaterThan(1);
});

it('lin-tso never says the same twice', () => {
  const service = ask('lin-tso');
  const stamps = Array.from({ length: 5 }, () => service('n0', { type: 'ts' })['ts']);
  expect(stamps).toEqual([0, 1, 2, 3, 4]);
});

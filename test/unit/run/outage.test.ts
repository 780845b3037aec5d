// When `afterOutage` applies, and which member it chooses.

import { describe, expect, it } from 'vitest';
import { lifecycleOf } from '../../../src/config/lifecycle.ts';
import { OutageWatch } from '../../../src/run/lifecycle/outage-watch.ts';

const nodes = ['a', 'b', 'c'];
const down = (...some) => ({ nodes: some.map((node) => ({ node, status: 'down' })) });
const cut = (...pairs) => ({ links: pairs.map(([from, to]) => ({ from, to, cut: true })) });

function watch(states, { hasRejoined = true, ...group } = {}) {
  const outage = new OutageWatch({
    group: () => ({ name: 'db', nodes, ...group }),
    responds: () => true,
    hasRejoined: () => hasRejoined,
  });
  for (const [time, asks] of [...states, {}].entries()) outage.update(time, [asks]);
  return outage;
}

describe('an outage', () => {
  it.each([
    ['a minority and a gateway down', false, [down('a', 'proxy')], {}],
    ['a majority down', true, [down('a', 'b')], {}],
    ['an isolated node', false, [cut('ab', 'ac')], {}],
    ['a kill and a cut', true, [{ ...down('a'), ...cut('bc') }], {}],
    ['kills in turn', false, [down('a'), {}, down('b')], {}],
    ['a kill before a rejoin', true, [down('a'), {}, down('b')], { hasRejoined: false }],
    ['non-voters down', false, [down('a', 'b')], { voters: ['c'] }],
    ['most of an elected group down', false, [down('a', 'b')], { electedBy: 'dcs' }],
    ['all of an elected group down', true, [down(...nodes)], { electedBy: 'dcs' }],
  ])('with %s: %s', (_, isOutage, states, group) => {
    expect(watch(states, group).lostAt !== null).toBe(isOutage);
  });

  it('ends only with later service', () => {
    const outage = watch([{}, down(...nodes)]);
    outage.noteService(0);
    expect(outage.lostAt).toBe(1);
    outage.noteService(2);
    expect(outage.lostAt).toBeNull();
  });
});

describe('rank', () => {
  async function chosen(outputs) {
    const { afterOutage } = lifecycleOf({
      definition: { name: 'db', node: {}, afterOutage: { rank: ['rank'], run: ['bootstrap'] } },
      implementation: { kind: 'server' },
      placeOfField: () => 'ordeal.yaml:1',
      shapeOf: () => ({ ports: [] }),
    });
    const bootstrapped = [];
    const execute = async ([command], _, node) =>
      command === 'rank' ? outputs[node] : String(bootstrapped.push(node));
    const access = { node: 'a', nodes, options: {}, execute, operate: async () => '' };
    await afterOutage.run(access, nodes, new AbortController().signal);
    return bootstrapped;
  }

  it('chooses the highest number', async () => {
    expect(await chosen({ a: '9', b: 'committed\t10\n', c: 'id:-11' })).toEqual(['b']);
  });

  it('needs a number from every member', async () => {
    await expect(chosen({ a: '9', b: '', c: '1' })).rejects.toThrow('rank on b');
  });
});

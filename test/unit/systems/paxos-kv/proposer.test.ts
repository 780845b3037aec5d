// What a proposer may propose: the heart of Paxos.

import { expect, it } from 'vitest';
import { Proposer } from '../../../../systems/paxos-kv/proposer.ts';

const MEMBERS = ['n1', 'n2', 'n3'];
const proposerOf = (id: string) => new Proposer(id, MEMBERS, new Set());

it('shares no ballot with others, and uses none twice', () => {
  const used = new Set<number>();
  for (const id of MEMBERS) {
    const proposer = proposerOf(id);
    for (let ballot = 0; ballot < 20;) {
      const next = proposer.prepare(ballot);
      expect(next).toBeGreaterThan(ballot);
      expect(used).not.toContain(next);
      used.add(next);
      ballot = next;
    }
  }
});

it('proposes again what may have been chosen, and nothing in the gaps', () => {
  const proposer = proposerOf('n1');
  proposer.prepare(7);
  const older = [
    { slot: 4, ballot: 5, value: 'older' },
    { slot: 6, ballot: 4, value: 'alone' },
  ];
  expect(proposer.promised('n2', older, 4, 0)).toBeNull();
  expect(proposer.promised('n2', older, 4, 0)).toBeNull();
  expect(proposer.promised('n3', [{ slot: 4, ballot: 7, value: 'newer' }], 4, 0)).toEqual([
    { slot: 4, value: 'newer' },
    { slot: 5, value: null },
    { slot: 6, value: 'alone' },
  ]);
  expect(proposer.propose('own', 0)).toEqual({ slot: 7, value: 'own' });
});

it('counts each acceptor once, and none after it has given up', () => {
  const proposer = proposerOf('n1');
  proposer.prepare(0);
  for (const id of ['n1', 'n2']) proposer.promised(id, [], 1, 0);
  const { slot } = proposer.propose('value', 0);
  expect(proposer.accepted('n2', slot)).toBeNull();
  expect(proposer.accepted('n2', slot)).toBeNull();
  expect(proposer.accepted('n3', slot)).toEqual({ slot, value: 'value' });
  const other = proposer.propose('other', 0);
  proposer.stop();
  for (const id of MEMBERS) expect(proposer.accepted(id, other.slot)).toBeNull();
});

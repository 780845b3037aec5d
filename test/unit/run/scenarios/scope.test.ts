// The nodes that scenarios target in a cluster without a leader.

import { expect, it } from 'vitest';
import { Scope } from '../../../../src/run/scenarios/scope.ts';

const group = ['front1', 'front2'];
const members = [...group, 'store1', 'store2', 'store3'];

it.each([
  ['writes', members, false],
  ['config', group, true],
])('by %s, the scenarios target %j', (source, nodes, hasPeers) => {
  const live = {
    reactions: { leadership: { leaders: [], lastElected: null } },
    topology: { found: { kind: 'leaderless', source, group }, group },
    roster: { members },
  };
  const scope = new Scope(live, false);
  expect([scope.nodes, scope.hasPeers]).toEqual([nodes, hasPeers]);
});

// The limits that name a promised failover of a group beside the main one.

import { expect, it } from 'vitest';
import { partition } from '../../../nemeses/partition/partition.ts';
import { reportUntestedPromises } from '../../../src/run/stages/untested-promises.ts';
import { adoptOtherParts } from '../../../src/sweep/events/cluster-topology.ts';
import { mapOf } from '../../../src/system/cluster-map.ts';

function mapWith(fields) {
  const groups = [
    { name: 'main', nodes: [...'abc'], leader: 'a' },
    { name: 'other', nodes: [...'def'], ...fields },
  ];
  return mapOf(groups, [...'abcdef'], [...'abc'], true);
}

const subjectsOf = (warnings) =>
  [...warnings].flatMap(({ code, subject }) => (code === 'no-failover' ? subject : []));

it.each([
  [false, { leader: 'd', automaticFailover: true }, ['other']],
  [false, { leader: 'd' }, []],
  [true, { voters: ['d'], automaticFailover: true }, ['other']],
  [true, { voters: ['d'] }, []],
])('a run with automaticFailover: %s and %j names %j', (automaticFailover, fields, subjects) => {
  const map = mapWith(fields);
  const run = {
    spec: { plan: [], script: null, profile: null },
    scenarios: null,
    warnings: [],
    dependencies: {
      system: { recovery: { automaticFailover } },
      nemeses: [partition],
      workload: {},
    },
  };
  reportUntestedPromises(run, { topology: { map }, recovery: {}, reactions: {} });
  expect(subjectsOf(run.warnings)).toEqual(subjects);
});

it.each([
  [{}, ['other']],
  [{ leader: 'd', voters: ['d'], automaticFailover: true }, ['other']],
  [{ leader: 'd' }, []],
  [{ topology: 'leaderless' }, []],
  [{ automaticFailover: false }, []],
])('a sweep of a further group with %j names %j', (fields, subjects) => {
  const chosen = { system: { recovery: { automaticFailover: true } } };
  const state = {
    cluster: { map: mapWith(fields) },
    sweep: { chosen, planned: {}, selection: {} },
    warnings: new Set(),
  };
  adoptOtherParts(state, { catalog: [], besideMain: [] });
  expect(subjectsOf(state.warnings)).toEqual(subjects);
});

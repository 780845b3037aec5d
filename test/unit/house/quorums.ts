// Only the map of the cluster counts voters, and decides whether a system is replicated.

import { describe, expect, it } from 'vitest';
import { parsed, sourcesIn } from '../../support/imports.ts';

const NODES = /\b\w*(?:nodes|members|voters|replicas|peers|group)(?:\(\))?(?:\.length)?/.source;
const HALVES_NODES = new RegExp(
  `${NODES}(?: [-+] 1\\))? (?:/ 2|>> 1)\\b|2 \\* \\S+ [<>]=? ${NODES}`,
  'i',
);
const SIZES_QUORUM = /\b(?:majorityOf|minorityOf|toleratedOf)\(/;
const DECIDES_REPLICATION =
  /(?:function|const|get) (?:isReplicated|isCluster|declaresReplication)\b/;

const filesWith = (pattern) =>
  ['src', 'nemeses']
    .flatMap(sourcesIn)
    .filter((path) => pattern.test(parsed(path).text))
    .sort();

describe('the map of a cluster', () => {
  it('is the only place that derives a quorum from a number of nodes', () => {
    expect(filesWith(HALVES_NODES)).toEqual([
      // These two divide nodes into halves, which are not quorums.
      'nemeses/partition/grudges.ts',
      'src/spec/zones-file.ts',
      'src/system/quorum.ts',
    ]);
  });

  // Add a file only if it counts the voters of a group, and not all nodes.
  it('supplies the voters to each user of those sizes', () => {
    expect(filesWith(SIZES_QUORUM)).toEqual([
      'nemeses/partition/grudges.ts',
      'nemeses/parts/targets.ts',
      'nemeses/power-after-send/script.ts',
      'nemeses/rounds/script.ts',
      'src/faults/control/view.ts',
      'src/faults/plan/quorum-turns.ts',
      'src/run/points/files/file-trial.ts',
      'src/run/scenarios/cast.ts',
      'src/run/scenarios/churn/rounds.ts',
      'src/runtime/deployment/damage-limit.ts',
      'src/runtime/sim/atlas.ts',
      'src/system/quorum.ts',
      'src/verdict/audit/power.ts',
    ]);
  });

  it('decides whether a system is replicated, as it is declared and as it is observed', () => {
    expect(filesWith(DECIDES_REPLICATION)).toEqual([
      'src/config/compose/recognize/servers.ts',
      'src/run/topology/learn.ts',
      'src/system/replication.ts',
    ]);
  });

  it.each([
    'Math.floor((nodes.length - 1) / 2)',
    'spec.nodes / 2 + 1',
    '2 * dead.length >= members.length',
  ])('would notice %s', (text) => {
    expect(text).toMatch(HALVES_NODES);
  });
});

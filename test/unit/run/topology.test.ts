import { describe, expect, it } from 'vitest';
import { kill } from '../../../nemeses/kill.ts';
import { partition } from '../../../nemeses/partition/partition.ts';
import { quorumTurns } from '../../../src/faults/plan/quorum-turns.ts';
import { Roster } from '../../../src/faults/roster.ts';
import { TopologyWatch } from '../../../src/run/topology/watch.ts';
import { leadersIn } from '../../../src/system/roles.ts';

const nodes = ['n1', 'n2', 'n3', 'n4'];
const refusal = { type: 'fail', error: { code: 'not-leader', text: '' } };

/** Each of the `roles` is `role` or `role/shard`. */
function cluster(roles = 'node node node node', parts = {}, shape = {}) {
  const statuses = new Map(
    roles.split(' ').map((text, index) => {
      const [role, shard] = text.split('/');
      return [nodes[index], { role, shard, leader: null, details: {} }];
    }),
  );
  const watch = new TopologyWatch(new Roster(nodes), { write: shape });
  watch.begin({
    ...{ clientNodes: nodes, statuses: () => statuses },
    ...{ isStarting: () => false, onFound: () => undefined, ...parts },
  });
  const write = (node, key, result) => {
    const op = { process: 0, f: 'write', node, key };
    watch.op({ ...op, type: 'invoke' });
    watch.op({ ...op, type: 'ok', ...(result || refusal) });
  };
  const load = (answer) => {
    for (let round = 0; round < 20; round++)
      for (const key of 'aab') for (const node of nodes) write(node, key, answer(node, key, round));
    watch.conclude();
    return watch.found;
  };
  return { watch, write, load, leaders: () => leadersIn(watch.view(statuses)) };
}

const byKey = (node, key) => node === (key === 'a' ? 'n3' : 'n1');
const onN2 = (node) => node === 'n2';

describe('without roles', () => {
  it.each([
    ['refusing followers', onN2, 'leader', ['n2']],
    ['redirecting followers', () => ({ node: 'n2' }), 'leader', ['n2']],
    ['a node for each key', byKey, 'sharded', ['n3', 'n1']],
    ['nodes that take every write', () => true, 'leaderless', []],
    ['nodes that lead in turn', (node, _, round) => node === nodes[round % 2], 'unknown', []],
    ['an early election', (node, _, round) => node === (round < 2 ? 'n1' : 'n2'), 'leader', ['n2']],
    ['nodes that serve nothing', () => false, 'unknown', []],
  ])('recognises %s', (_, answer, kind, leaders) => {
    expect(cluster().load(answer)).toMatchObject({ kind, leaders, source: 'writes' });
  });

  it('keeps a deposed leader until it refuses', () => {
    const { load, write, leaders } = cluster();
    load(onN2);
    write('n4', 'c', true);
    expect(leaders()).toEqual(['n2', 'n4']);
    write('n2', 'a', false);
    expect(leaders()).toEqual(['n4']);
  });

  it('counts only a takeover of the busy shard', () => {
    const { load, write, leaders, watch } = cluster();
    load(byKey);
    write('n2', 'b', true);
    write('n1', 'c', true);
    expect([leaders(), watch.concerns({ node: 'n1' })]).toEqual([['n3'], false]);
    write('n4', 'd', false);
    write('n4', 'd', true);
    expect(leaders()).toEqual(['n3', 'n4']);
  });

  it('does not replace a declared role that no node reports', () => {
    expect(cluster(undefined, { declaresLeader: true }).load(onN2).kind).toBe('unknown');
  });

  it('does not believe a config that the writes contradict', () => {
    expect(cluster(undefined, { stated: 'leaderless' }).load(onN2).kind).toBe('leader');
  });

  it('believes a leaderless config if the first fault comes after a few writes', () => {
    const { write, watch } = cluster(undefined, { stated: 'leaderless' });
    write('n1', 'a', true);
    write('n2', 'a', { type: 'info', error: { code: 'timeout' } });
    watch.op({ process: 'nemesis' });
    expect(watch.found).toMatchObject({ kind: 'leaderless', source: 'config' });
  });

  it('believes a leaderless config if the clients of one node always win a lock', () => {
    const { load } = cluster(undefined, { stated: 'leaderless' }, { refused: 'it is taken' });
    const taken = { type: 'fail', error: { code: 'taken', text: '' } };
    expect(load((node) => onN2(node) || taken).kind).toBe('leaderless');
  });

  it('uses every operation of a workload that has no writes', () => {
    expect(cluster(undefined, {}, { idempotent: true }).load(onN2).kind).toBe('leader');
  });

  it.each([
    [undefined, { kind: 'unknown', reason: 'all requests go to n1' }],
    ['leaderless', { kind: 'leaderless', source: 'config', group: ['n2', 'n3', 'n4'] }],
  ])('concludes at once behind a proxy, if the config states %s', (stated, topology) => {
    expect(cluster(undefined, { stated, clientNodes: ['n1'] }).watch.found).toMatchObject(topology);
  });
});

describe('with roles', () => {
  it('follows the leader of the busiest shard', () => {
    const { load, leaders, watch } = cluster('primary/x replica/x primary/y replica/y');
    expect(load(byKey)).toMatchObject({ kind: 'sharded', source: 'status' });
    expect([leaders(), watch.group]).toEqual([['n3'], ['n3', 'n4']]);
  });

  it('prefers a shard that has a replica', () => {
    expect(cluster('primary/x replica/x primary/y replica/x').load(byKey)).toMatchObject({
      leaders: ['n1', 'n3'],
      unreplicated: ['n3'],
    });
  });

  it.each(['primary/x primary/x primary/y replica/y', 'leader leader follower follower'])(
    'concludes nothing from %s',
    (roles) => expect(cluster(roles).load(onN2).kind).toBe('unknown'),
  );
});

describe('the turns of a cluster without a leader', () => {
  const targetsOf = (names, records = [], hidden = []) => {
    const group = [...names];
    const { fault, following } = quorumTurns(
      [kill],
      { members: group, group, hidden, records: () => records },
      { limitMs: 9_000, marginMs: 3_000, lastMs: 60_000 },
    );
    return [[fault], ...[1, 2, 3, 4, 5].map((turn) => following(turn, 0))]
      .map((faults) => faults.flatMap(({ targets }) => targets.nodes).join(''))
      .filter(Boolean);
  };

  it.each([
    ['abc', ['a', 'b', 'c', 'ab']],
    ['abcd', ['a', 'b', 'c', 'd', 'ab']],
    ['abcde', ['ab', 'cd', 'ea', 'abc']],
  ])('leave each quorum of %s, and then one node fewer', (names, targets) => {
    expect(targetsOf(names)).toEqual(targets);
  });

  it.each([
    [false, 'partition'],
    [true, 'kill'],
  ])('use a fault that removes a node, with areUnconnected %s', (areUnconnected, kind) => {
    const settings = { members: nodes, group: nodes, areUnconnected };
    expect(quorumTurns([kill, partition], settings, { limitMs: 9_000 }).fault.kind).toBe(kind);
  });

  it('begin with each node that may be a hidden voter', () => {
    expect(targetsOf('abc', [], ['x', 'y'])).toEqual(['x', 'y', 'a', 'b', 'c', 'ab']);
  });

  it('end when a quorum does not serve', () => {
    const unserved = { evidence: { ending: { condition: 'serving', heldAt: null } } };
    expect(targetsOf('abc', [unserved])).toEqual(['a']);
  });
});

// The names of a cluster's events, and the roles of its nodes.

import { describe, expect, it } from 'vitest';
import { Secrets } from '../../../../src/base/secrets/secrets.ts';
import { Cast } from '../../../../src/run/scenarios/cast.ts';
import { EventFeed } from '../../../../src/run/scenarios/event-feed.ts';
import { logTemplate } from '../../../../src/run/scenarios/log-template.ts';
import { Sightings } from '../../../../src/run/scenarios/sightings.ts';
import { NodeEvents } from '../../../../src/runtime/observation/node-events.ts';

describe('the template of a log line', () => {
  it.each([
    ['2026-01-02T03:04:05.678Z [INFO]  raft: election won: tally=2', 'raft: election won'],
    [
      'raft2026/01/02 03:04:05 INFO: 8e9e05c52164694d became leader at term 2',
      'became leader at term',
    ],
    ['{"level":"info","ts":1.5,"msg":"saved snapshot","index":7}', 'saved snapshot'],
    ['time=12 level=info msg="vote granted to alpha" term=3', 'vote granted to'],
    ['INFO:store.raft:compacted 12 entries', 'compacted * entries'],
    ['7:S 02 Jan 2026 03:04:05.678 * Full resync from master: 9f8e:0', 'Full resync from master'],
    ['\u001b[32mINFO\u001b[0m stored "private note" for xKqPzW', 'stored * for'],
    ['joined with password hunter as admin', 'joined with password'],
    [
      '[2026/01/02 03:04:05.678 +08:00] [INFO] [region.rs:300] ["begin apply snap data"] [region_id=2]',
      'begin apply snap data',
    ],
    ['[2026/01/02 03:04:05.678 +00:00] [WARN] [peer.rs:9] [stepping] [msg="vote"]', 'stepping'],
    [
      '2026.01.02 03:04:05.678901 [ 38 ] {} <Information> RaftInstance: [BECOME LEADER] appended new config at 1',
      'RaftInstance: * appended new config at',
    ],
    [
      '2026.01.02 03:04:05.678901 [ 7 ] {5f-a1} <Debug> executeQuery: Read 3 rows',
      'executeQuery: Read * rows',
    ],
    ['    at apply (file:///server.js:1:2)', null],
    ['12 34', null],
    ['login "password": hunter', 'login'],
    ['set [token] hunter', 'set'],
    ['INFO [auth] user joined', 'user joined'],
    ['stored "a \\"private note\\" b" today', 'stored * today'],
  ])('of %j is %j', (line, template) => {
    expect(logTemplate(line, ['alpha'])).toBe(template);
  });
});

describe('the feed of events', () => {
  function listen(secrets?: Secrets) {
    const feed = new EventFeed(
      [{ name: 'election', summary: '', event: 'logs now leads' }],
      secrets,
    );
    const nodes = new NodeEvents();
    const seen = [];
    const cluster = { nodes: ['n1'], observation: nodes };
    feed.listen(cluster, (_, event) => seen.push(event), new AbortController().signal);
    const file = (name, path, hasData = false) =>
      feed.gate.file({ node: 'n1', name, path, hasData });
    return { feed, nodes, seen, file };
  }

  it('names all four sources, and ignores helpers and routine writes', () => {
    const { feed, nodes, seen, file } = listen();
    for (const role of ['follower', 'follower', 'leader']) feed.polled(new Map([['n1', { role }]]));
    nodes.happened('n1', 'logs', 'n1 now leads');
    nodes.happened('proxy', 'logs', 'started');
    file('write', 'wal/17.log', true);
    file('create', 'snap/n1-17.tmp');
    expect(seen).toEqual([
      'becomes leader',
      'moment election',
      'logs now leads',
      'file create snap/*.tmp',
    ]);
  });

  it('keeps a secret that looks like words out of every name', () => {
    const secrets = new Secrets();
    secrets.conceal('correct-horse');
    const { feed, nodes, seen, file } = listen(secrets);
    nodes.happened('n1', 'logs', 'joined with correct-horse today');
    file('create', 'peers/correct-horse');
    for (const role of ['a', 'correct-horse']) feed.polled(new Map([['n1', { role }]]));
    nodes.happened('n1', 'logs', 'joined with correct-\u001b[1mhorse');
    expect(seen).toHaveLength(4);
    expect(seen.join()).not.toContain('horse');
  });

  it('stops the file operations of a node that is about to be killed', () => {
    const { feed, file } = listen();
    expect(file('remove', 'lock')).toBe('pass');
    feed.doomed = 'n1';
    expect(file('remove', 'lock')).toBe('stop');
  });
});

it('keeps a bounded number of log lines, which do not displace other events', () => {
  const sightings = new Sightings();
  const add = (event) => sightings.add({ event, role: 'leader', afterMs: 0, hasLeader: false });
  for (let line = 0; line < 10_000; line++) add(`logs ${line}`);
  add('becomes follower');
  add('becomes follower');
  expect(sightings.all).toHaveLength(301);
  expect(sightings.all.at(-1)).toMatchObject({ event: 'becomes follower', count: 2 });
  expect(sightings.isTruncated).toBe(true);
});

describe('the roles of a scenario', () => {
  const nodes = ['a', 'b', 'c', 'd', 'e'];

  it('divide the followers, and do not make a witness the follower', () => {
    const cast = new Cast({ nodes, leader: 'c', turn: 0, preferred: nodes.slice(1) });
    const roles = ['follower', 'minority', 'others', 'leader-side'];
    expect(roles.map((role) => cast.nodesOf(role).join(''))).toEqual(['b', 'bd', 'ea', 'ce']);
    cast.noteFault(['c', 'b']);
    cast.noteLeader('d');
    expect(['a', 'b', 'c', 'd'].map((node) => cast.roleOf(node))).toEqual([
      'follower',
      'lagging-follower',
      'former-leader',
      'leader',
    ]);
  });

  it.each(['leader', 'follower'])('give each node a turn as the %s if none leads', (role) => {
    const turns = nodes.flatMap((_, turn) =>
      new Cast({ nodes, leader: null, turn, preferred: [] }).nodesOf(role),
    );
    expect(turns.toSorted()).toEqual(nodes);
  });
});

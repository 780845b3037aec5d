// The ids of nodes that cannot start, crash or panic.

import { describe, expect, it } from 'vitest';
import type { CheckResult } from '../../../checkers/checker.ts';
import { errorKind } from '../../../checkers/diagnosis/nodes/error-kind.ts';
import { Secrets } from '../../../src/base/secrets/secrets.ts';
import type { FaultRecord } from '../../../src/faults/fault-record.ts';
import type { Crash } from '../../../src/results/run.ts';
import { findingsOfRun, idsOfRun } from '../../../src/run/findings/findings.ts';
import { diagnoseNodes, type NodeResults } from '../../../src/run/node-findings/diagnose-nodes.ts';
import type { NodeFacts } from '../../../src/run/node-findings/node-failures.ts';
import { unsyncedFilesText } from '../../../src/run/node-findings/unsynced-files.ts';
import { messageOf } from '../../../src/run/panics/cause/log-line.ts';
import { PanicWatch } from '../../../src/run/panics/watch.ts';
import { signaturesOf } from '../../../src/verdict/outcome.ts';

const NODES = ['east', 'west', 'north'];
const ERROR = 'error: empty id';
const ID = `cannot-start/${ERROR}`;
const LONG = 'cannot open the store: '.repeat(10);

type Exit = readonly [node: string, log: string, code?: number];

/** The nodes exit one second apart. */
function diagnose(exits: Exit[], results: Partial<NodeResults>, facts: Partial<NodeFacts> = {}) {
  const watch = new PanicWatch({});
  for (const [second, [node, log, code = 1]] of exits.entries()) {
    watch.record(node, second * 1e9, { kind: 'start' });
    for (const text of log.split('\n')) watch.record(node, second * 1e9, { kind: 'line', text });
    watch.record(node, second * 1e9, { kind: 'end', code, signal: null });
  }
  const { liveness, ...all } = diagnoseNodes(
    {
      panic: watch.result(facts.secrets),
      restart: null,
      recovery: null,
      liveness: null,
      ...results,
    },
    {
      ...{ watch, secrets: undefined, nodes: NODES, isApplication: false, needsAllNodes: false },
      ...{ faults: [], crashes: [], recoverWithinMs: 20_000, ...facts },
    },
  );
  const checkers = Object.fromEntries(
    Object.entries(all).flatMap(([name, result]) => (result ? [[name, result]] : [])),
  );
  return { liveness, ids: idsOfRun({ checkers }), findings: findingsOfRun({ checkers }) };
}

function invalid(kind: string, ...nodes: (string | null)[]): CheckResult {
  const anomalies = nodes.map((node) => ({
    kind,
    summary: '',
    ops: [],
    details: { node, time: 0 },
  }));
  return { verdict: 'invalid', anomalies };
}

const restart = invalid('exit-on-own-data', 'east');
const goPanic = (node: string, text: string): Exit => [
  node,
  `panic: runtime error: ${text}\ngoroutine 1 [running]:`,
  2,
];

describe('an error without its values', () => {
  const kindOf = (line: string) => errorKind(messageOf(line), NODES);

  it.each([
    ['east: cannot reach west after 3µs', 'north: cannot reach east after 1.5s'],
    ['open /tmp/run-x/east/10.0.0.1:9000/meta', 'open /data/meta'],
    ['7:M 01 Jan 2026 10:00:00.123 # Bad file', '19:S 02 Feb 2026 11:00:00.456 # Bad file'],
    ['{"ts":1,"msg":"bad wal","peer":"x"}', '{"ts":2,"msg":"bad wal","peer":"y"}'],
    ['panicked at src/kv.rs:3:5: gap', 'panicked at src/kv.rs:41:9: gap'],
    ['Mon 9:59PM east.local:2379 [main] ERROR gap', 'Tue 10:00AM west.local:80 [pool-2] ERROR gap'],
    ['ERROR [Peer[myid=1](a):Log@12] - gap', 'ERROR [main:Log@340] - gap'],
    ['ts=1 level=error caller=a.go:1 msg=gap host=x', 'level=error msg="gap" host=y'],
    ['cannot lock directory /srv/one', 'cannot lock directory /var/two'],
    ['could not open file "/srv/one/base/5/16384"', 'could not open file "/var/base/1/2"'],
    ['login failed with password=hunter', 'login failed with password="correct horse"'],
    ['bad magic a\0b \ufffdc in log', 'bad magic \u0007x in log'],
    ['dial pg://a:one@db failed', 'dial pg://b:two@db failed'],
  ])('is the same for %s', (one, other) => {
    expect(kindOf(one)).toBe(kindOf(other));
  });

  it.each([
    [`${LONG}empty id`, `${LONG}bad checksum`],
    ['start failed error="EOF"', 'start failed error="corrupt"'],
    ['cannot read "/data/peers.json"', 'cannot read "/data/raft.db"'],
    ['level=error msg=gap path=/data/wal', 'level=error msg=gap path=/data/epoch'],
    ['could not open file "global/pg_control"', 'could not open file "pg_xact/0000"'],
    ['open() "/data/CURRENT" failed', 'open() "/data/LOCK" failed'],
    ['ERROR [wal] gap', 'ERROR [snapshot] gap'],
    ['open failed: errno 2', 'open failed: errno 13'],
    ['{"msg":"failed","error":"no wal"}', '{"msg":"failed","error":"no snapshot"}'],
  ])('differs for %s', (one, other) => {
    expect(kindOf(one)).not.toBe(kindOf(other));
  });
});

describe('a node that cannot start', () => {
  it.each(['crash-loop', 'crashed', 'not-recovered'])('is one finding with its %s', (kind) => {
    const recovery = invalid(kind, 'east');
    expect(diagnose([['east', ERROR]], { restart, recovery }).ids).toEqual([ID]);
  });

  it.each(['west', null])('does not explain an outage of %s', (node) => {
    const { ids } = diagnose([['east', ERROR]], {
      restart,
      recovery: invalid('not-recovered', node),
    });
    expect(ids).toEqual([ID, 'recovery/not-recovered']);
  });

  it('needs no further entry for an outage that a former id explained', () => {
    const { findings } = diagnose(
      [
        ['east', ERROR],
        ['west', 'wal: corrupt'],
      ],
      {
        restart: invalid('exit-on-own-data', 'east', 'west'),
        recovery: invalid('not-recovered', null),
      },
      { needsAllNodes: true },
    );
    const west = findings.filter(({ id }) => id === 'cannot-start/wal: corrupt');
    expect(west.flatMap(signaturesOf)).toEqual(['restart/exit-on-own-data']);
  });

  it('explains a lack of progress only in its own core', () => {
    const causes = (member: string, other: string) => {
      const core = { core: [member, 'north'], broken: { [other]: 'down' as const } };
      const liveness = { ...core, from: 5e9, until: 25e9 };
      return diagnose([['east', ERROR]], { restart, liveness }).liveness?.deadNodes;
    };
    expect(causes('east', 'west')).toMatchObject([{ id: ID }]);
    expect(causes('west', 'east')).toBeUndefined();
  });

  it.each<Exit>([
    ['west', 'loading', 1],
    ['west', '[WARN] failed to contact a peer', 1],
    ['west', ERROR, 137],
  ])('has no narrow id if %s logs "%s" and exits with %d', (...exit) => {
    const both = invalid('exit-on-own-data', 'east', 'west');
    const { ids } = diagnose([['east', ERROR], exit], { restart: both });
    expect(ids).toEqual([ID, 'restart/exit-on-own-data']);
  });

  it('has the id of its panic', () => {
    const { ids } = diagnose([goPanic('east', 'index 3')], { restart });
    expect(ids).toEqual(['panic/panic: runtime error: index N']);
  });

  it.each([0, 140, 1_980])('leaks no secret after %d characters', (length) => {
    const secret = 'hunter-42\t/east/horse';
    const secrets = new Secrets({ values: [secret], names: [] });
    const text = `error: ${'1'.repeat(length)} ${secret}`;
    const exits: Exit[] = [['east', text], goPanic('west', text.slice(length && 22))];
    const { findings } = diagnose(exits, { restart }, { secrets });
    expect(findings.filter(({ id }) => id?.includes('[redacted'))).toHaveLength(2);
    expect(JSON.stringify(findings)).not.toMatch(/hunter|horse/);
  });

  it('names the file that its error mentions first', () => {
    const files = [
      { path: 'lock', bytes: 1, syncedAt: null },
      { path: 'raft.db', bytes: 9, syncedAt: 0 },
      { path: 'server/node-id', bytes: 36, syncedAt: null, isFromFirstStart: true },
    ];
    const loss = {
      time: 0,
      unsyncedBytes: 46,
      lostBytes: 46,
      lostOperations: 0,
      fileCount: 3,
      files,
    };
    const disk = { model: 'ext4', volumes: 1, writes: 3, outside: [], shared: [], losses: [loss] };
    const fault = { kind: 'power', evidence: { measurements: { east: { files: disk } } } };
    const text = (node: string) =>
      unsyncedFilesText([fault as unknown as FaultRecord], { node, time: 1, error: 'bad node ID' });
    expect(text('east')).toMatch(/never synced server\/node-id and lock .*syncFirstStart/);
    expect(text('west')).toBe('');
  });
});

it('reports each error of a series of crashes', () => {
  const crashes = [{ node: 'east', time: 0, times: 2 } as Crash];
  const exits = ['error: a', 'error: b'].map((log): Exit => ['east', log]);
  const { ids } = diagnose(exits, { recovery: invalid('crashed', 'east') }, { crashes });
  expect(ids).toEqual(['crash/error: a', 'crash/error: b']);
});

describe('panics', () => {
  it('keep their signatures, and share an id across nodes', () => {
    const exits = [goPanic('east', 'east'), goPanic('west', 'west'), goPanic('west', 'other')];
    const [east, west, other, id] = ['east', 'west', 'other', 'N'].map(
      (text) => `panic/panic: runtime error: ${text}`,
    );
    expect(diagnose(exits, {}).findings).toMatchObject([
      { id, signatures: [east, west] },
      { id: other, signature: other },
    ]);
  });

  it('beyond the limit are a finding of their own', () => {
    const exits = Array.from({ length: 110 }, (_, at) => goPanic('east', 'x'.repeat(at + 1)));
    const { ids } = diagnose(exits, {});
    expect(ids.slice(100)).toEqual(['panic/too many kinds of panic to list them all']);
  });
});

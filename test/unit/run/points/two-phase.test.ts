// The statements of a two-phase commit, and the actions that get the faults of commit protocols.

import { expect, it } from 'vitest';
import { Boundaries } from '../../../../src/run/points/calls/boundaries.ts';
import { CommitPoints } from '../../../../src/run/points/calls/commit-points.ts';
import { Strand } from '../../../../src/run/points/calls/strand.ts';
import { PreparedCount } from '../../../../src/run/points/calls/two-phase.ts';
import { describePrepared } from '../../../../src/runtime/calls/protocols/sql.ts';

const statement = (text) => ({
  ...describePrepared(text, { isMysql: text.startsWith('XA'), hasBackslashEscapes: false }),
  to: 'db',
});

it('treats only the prepare and the commit of an XA transaction as lasting', () => {
  const boundaries = new Boundaries();
  const texts = ["XA START 'x'", "XA END 'x'", "XA PREPARE 'x'", "XA COMMIT 'x'"];
  expect(texts.map((text) => boundaries.place(statement(text), 'c'))).toEqual([
    'begin',
    'later-write',
    'commit',
    'commit',
  ]);
});

it.each([
  [["PREPARE TRANSACTION 'a'", "COMMIT PREPARED 'a'"], 0],
  [["XA END 'a'; XA PREPARE 'a'"], 1],
  [["!ROLLBACK PREPARED 'a'", "PREPARE TRANSACTION 'a'"], 1],
  [["XA ROLLBACK 'a'", "XA PREPARE 'b'", "XA COMMIT 'b'"], 0],
  [["!PREPARE TRANSACTION 'a'"], 0],
])('after %j, notes %i prepared transactions', (texts, expected) => {
  const prepared = new PreparedCount();
  for (const text of texts)
    prepared.note(statement(text.replace('!', '')), { status: text[0] === '!' ? 'error' : 'ok' });
  expect(prepared.notes).toHaveLength(expected);
});

function faultsOfLast(writes, isAtomic = false) {
  const dependencies = {
    system: {
      recovery: { isApplication: true },
      implementation: { kind: 'server', withoutVolumes: ['fake'] },
    },
    workload: { operations: { order: { isAtomic } } },
  };
  const points = new CommitPoints({
    spec: { exploration: { group: null } },
    dependencies,
    warnings: new Map(),
  });
  const strand = new Strand('action', { action: 'order' });
  const calls = writes.map((text) => {
    const [from, to, protocol, name = 'LPUSH'] = text.split(' ');
    const held = { from, to, protocol, name, role: 'write' };
    return [held, { name: { from, to }, strand, boundary: 'commit' }];
  });
  for (const [held, tracked] of calls) points.note(held, tracked);
  return Object.keys(points.classesOf(...calls.at(-1), 'step'));
}

const DELAYS = ['late-request', 'slow-long', 'slow-medium', 'slow-short'];

it.each([
  [['app db postgresql', 'mailer db postgresql', 'app mailer http'], false, []],
  [['app db-1 postgresql', 'app db-2 postgresql'], false, []],
  [['app db postgresql', 'app other opaque'], false, []],
  [['app db postgresql', 'app bank http'], false, DELAYS],
  [['app db postgresql', 'app cache redis DEL'], false, []],
  [['app fake http'], true, DELAYS],
  [['app db postgresql', 'app queue redis'], false, DELAYS],
  [['app queue redis'], true, ['callee-kill', 'callee-power', ...DELAYS]],
])('the last of the writes %j, with allOrNothing %s, gets %j', (writes, isAtomic, expected) => {
  expect(faultsOfLast(writes, isAtomic)).toEqual(expected);
});

it('names a callee without a volume as a limit, until it has written to a store', () => {
  const warnings = new Map();
  const system = { implementation: { kind: 'server', withoutVolumes: ['stock'] } };
  const dependencies = { system, workload: { operations: { order: { isAtomic: true } } } };
  const points = new CommitPoints({
    spec: { exploration: { group: null } },
    dependencies,
    warnings,
  });
  const held = { from: 'app', to: 'stock', protocol: 'http', role: 'write' };
  const strand = new Strand('action', { action: 'order' });
  points.classesOf(held, { name: held, strand, boundary: 'commit' }, 'step');
  expect([...warnings.values()]).toMatchObject([{ subject: 'kill' }]);
  points.note({ from: 'stock', to: 'db', protocol: 'postgresql', role: 'write' }, null);
  expect(warnings.size).toBe(0);
});

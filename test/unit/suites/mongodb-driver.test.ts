// The decisions of the MongoDB driver that need no server.

import { MongoServerError } from 'mongodb';
import { expect, it, onTestFinished, vi } from 'vitest';
import { accessProblem, isRejected } from '../../../suites/mongodb/errors.ts';
import { facts } from '../../../suites/mongodb/facts.ts';
import { Operations, writeOptionsOf } from '../../../suites/mongodb/operations.ts';
import { Routing, suits } from '../../../suites/mongodb/routing.ts';
import { type Hello, statusFrom, whyNotReady } from '../../../suites/mongodb/status.ts';

const hello = (fields: Partial<Hello>): Hello => ({ localTime: new Date(0), ...fields });
const standalone = hello({ isWritablePrimary: true });
const router = hello({ ...standalone, msg: 'isdbgrid' });
const primary = hello({ ...standalone, setName: 'a', topologyVersion: { processId: 1 } });
const secondary = hello({ setName: 'a', secondary: true });
const arbiter = hello({ setName: 'a', arbiterOnly: true });
const uninitiated = hello({ isreplicaset: true });
const lackOf = (replies: readonly (Hello | null)[]) =>
  whyNotReady(replies.map((reply) => reply && statusFrom(reply, 'n1')));

it.each([
  ['a set with an arbiter', [primary, secondary, arbiter]],
  ['one standalone server', [standalone]],
  ['a proxy before its primary', [primary, primary, secondary]],
  ['shards behind a router', [router, primary, { ...primary, setName: 'b' }]],
])('accepts %s', (_, replies) => expect(lackOf(replies)).toBeNull());

it.each([
  ['never initiated', [uninitiated, uninitiated]],
  ['no replica set includes 1 of the 3', [primary, secondary, uninitiated]],
  ['found 3 standalone', [standalone, standalone, standalone]],
  ['no mongos connects the replica sets a, b', [primary, { ...primary, setName: 'b' }]],
  ['a has 2 primaries', [primary, { ...primary, topologyVersion: { processId: 2 } }]],
  ['a has no primary', [router, secondary]],
  ['still recovering', [primary, hello({ setName: 'a' })]],
  ['does not answer', [primary, null]],
])('reports "%s"', (text, replies) => expect(lackOf(replies)).toContain(text));

it('keeps a client on its own router, and away from hidden members', () => {
  expect([true, false].map((isHome) => suits(router, 'primary', isHome))).toEqual([true, false]);
  expect(suits(secondary, 'secondary', false)).toBe(true);
  expect(suits({ ...secondary, hidden: true }, 'secondary', true)).toBe(false);
});

it.each([
  [{}, 'secondary'],
  [{ isFinal: true }, 'primary'],
  [{ isFinal: true, onHome: true }, 'primary'],
])('sends the read %j through a router to a %s', async (call, readPreference) => {
  const collection = vi.fn(() => ({ findOne: async () => null }));
  const target = { hello: router, client: { db: () => ({ collection }) } };
  const run = vi.spyOn(Routing.prototype, 'run');
  run.mockImplementation(([wanted], _, work) => work(target, wanted));
  onTestFinished(() => run.mockRestore());
  const options = { readConcern: 'majority', readPreference: 'secondary' };
  await new Operations({ options }).read(call, (find) => find('k'));
  expect(collection).toHaveBeenCalledWith('values', expect.objectContaining({ readPreference }));
});

it('takes "not primary" from a router as indeterminate', () => {
  expect(isRejected(new MongoServerError({ code: 10_107 }), true)).toBe(false);
  expect(isRejected(new MongoServerError({ code: 11_000 }), true)).toBe(true);
});

it.each([
  [18, 'Authentication failed.', /refused the login/],
  [13, 'Command create requires authentication', /refused the login/],
  [13, 'not authorized to execute command { create: "values", lsid: 1 }', /right: .* create$/],
])('explains error %i, %s', (code, errmsg, says) => {
  expect(accessProblem(new MongoServerError({ code, errmsg }))?.message).toMatch(says);
});

it.each([
  ['default', 'default', undefined],
  ['majority', 'default', { w: 'majority' }],
  ['2', true, { w: 2, journal: true }],
  [1, 'false', { w: 1, journal: false }],
])('sends writeConcern %s with journal %s', (writeConcern, journal, sent) => {
  expect(writeOptionsOf({ writeConcern, journal }).writeConcern).toEqual(sent);
});

it.each([
  [{ writeConcern: 0 }, 'expected majority'],
  [{ writeConcern: 'default', journal: true }, 'journal does not apply'],
  [{ readConcern: 'linearizable', readPreference: 'nearest' }, 'needs readPreference: primary'],
])('refuses %j', (settings, text) => {
  expect(facts.client.checkSettings(settings)?.message).toContain(text);
});

const ARBITER = 'rs.addArb("c:27017")';

function draftFor(names: string, settings: string, tag = '8.0') {
  const none = () => undefined;
  const shared = { settings, tag, replicas: 1, env: {}, publisher: '', flag: none, variable: none };
  const members = [...names].map((name) => Object({ ...shared, script: '', hosts: [name] }));
  const { fields, client } = facts.client.draft(members, members);
  return Object.assign({ client }, ...fields.map(({ values }) => values));
}

it.each([
  ['abc', '', { progress: 'majority', failoverWithin: '90s' }],
  ['abc', ARBITER, { progress: 'all', automaticFailover: false, failoverWithin: '12s' }],
  ['abcde', ARBITER, { progress: 'all', failoverWithin: '90s' }],
  ['ab', '', { progress: 'all', automaticFailover: false }],
])('drafts the failover of the members %s with `%s`', (names, settings, fields) => {
  expect(draftFor(names, settings)).toMatchObject(fields);
});

it.each([
  ['', '8.0', undefined],
  ['', '4.4', 'default'],
  [ARBITER, '8.0', 'default'],
  ['db.adminCommand({ setDefaultRWConcern: 1 })', '8.0', 'default'],
  ['URL=mongodb://a,b/shop?w=majority', '4.4', 'majority'],
  ['A=mongodb://a/?w=majority B=mongodb://a/?replicaSet=rs&w=1', '8.0', '1'],
])('drafts the write concern for `%s` on version %s', (settings, tag, writeConcern) => {
  expect(draftFor('abc', settings, tag).client.writeConcern).toBe(writeConcern);
});

// A comment in a server's config is never read as a setting, and a value is never cut as a comment.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openProject } from '../../../../src/config/compose/open-project.ts';
import { withoutComments } from '../../../../src/config/compose/recognize/comments.ts';
import { identify } from '../../../../src/config/compose/recognize/identify.ts';
import { inferLogin } from '../../../../src/config/compose/recognize/logins.ts';
import { listenersIn } from '../../../../src/config/compose/recognize/proxy-listeners.ts';
import { projectWith } from '../../../support/project-files.ts';

it.each([
  ['nats.conf', 'port: 1 # a\nb: "c # d" // e\nf { g: 1 }# h', 'port: 1\nb: "c # d"\nf { g: 1 }'],
  ['nats.conf', 'routes: [nats://a:1] # b\npass: c#d= # e', 'routes: [nats://a:1]\npass: c#d='],
  ['nats.conf', 'pass: #a', null],
  ['redis.conf', 'requirepass #a\nuser b on #c', null],
  ['postgresql.conf', "port = 1#a\nb = 'c # d' # it's", "port = 1\nb = 'c # d'"],
  ['rabbitmq.conf', "a = b#c\nd = 'e#f' # g", "a = b\nd = 'e#f'"],
  ['rabbitmq/advanced.config', '[{a, "b%c"}]. % d', '[{a, "b%c"}].'],
  ['mongod.conf', 'port: 1 # a\nb: c#d', 'port: 1\nb: c#d'],
  ['zookeeper/zoo.cfg', 'a=b #c\n! d', 'a=b #c'],
  ['my.cnf', 'port=1#a\n; b\nc="d#e;f"', 'port=1\nc="d#e;f"'],
  ['patroni.yml.tmpl', "a: it's # b's\nc: 'd # e'\nf: g#h", "a: it's\nc: 'd # e'\nf: g#h"],
  ['haproxy.cfg', 'bind :1#a\nb c\\#d', 'bind :1\nb c\\#d'],
  ['start.sh', 'a $# -p\'b #c\' "d #e" # f', 'a $# -p\'b #c\' "d #e"'],
  ['init.js', 'a("b://c") // d\n/* e\nf */g', 'a("b://c")\ng'],
  ['init.sql', "a '--b'; -- c\n/* d */e /*!1 f */", "a '--b';\ne /*!1 f */"],
  ['pgbouncer.ini', 'a = b #c\n; d', 'a = b #c'],
])('%s with %j', (name, text, expected) => {
  expect(withoutComments(text, `/etc/${name}`)).toBe(expected ?? text);
});

function read(service: object, files = {}) {
  const compose = JSON.stringify({ services: { n1: service } });
  const folder = projectWith({ 'compose.yaml': compose, ...files });
  const services = [...openProject(join(folder, 'compose.yaml')).services.values()];
  const { server, ports } = identify(services[0]);
  return { port: ports[0], login: inferLogin(server, services).settings };
}

it.each([
  ['nats', 'jetstream {} # no user or password needed', { port: 4222, login: {} }],
  [
    'nats',
    'a: b // the port for a user that writes\nport: 4300\nauthorization { user: app, pass: a#b }',
    { port: 4300, login: { user: 'app', password: 'a#b' } },
  ],
  ['redis', 'port 7000\nrequirepass #a', { port: 7000, login: { password: '#a' } }],
  [
    'rabbitmq',
    "default_pass = 'a#b' # c",
    { port: 5672, login: { user: 'guest', password: 'a#b' } },
  ],
])('the image %s decides the format of %j', (image, text, expected) => {
  const service = { image, command: '-c /etc/a.conf', volumes: ['./a.conf:/etc/a.conf'] };
  expect(read(service, { 'a.conf': text })).toEqual(expected);
});

it('ignores the comments of a script in a command', () => {
  const script = 'cd /data # not --port 1\nexec redis-server --port 7000';
  expect(read({ image: 'redis', command: ['sh', '-c', script] }).port).toBe(7000);
});

it.each([
  'async',
  'sync',
  'synchronous',
  'asynchronous',
  'quorum',
  'read-only-sync',
  'replica?lag=1',
])('a listener that checks /%s leads to standbys', (path) => {
  const config = `listen reporting\n  bind *:5002\n  option httpchk GET /${path}\n  server a a:5432`;
  expect(listenersIn(config)).toMatchObject([{ port: 5002, isReadOnly: true }]);
});

// The shared TLS setting: its files, its secrets, and the name that a certificate must have.

import { once } from 'node:events';
import { createServer as createPlainServer } from 'node:net';
import { connect, createServer } from 'node:tls';
import { expect, it, onTestFinished } from 'vitest';
import { readyClient } from '../../../src/clients/ready/ready-client.ts';
import { accessProblemOf } from '../../../src/clients/tls/access-problem.ts';
import { tlsLinksOf } from '../../../src/clients/tls/context.ts';
import { mayBeTlsMismatch } from '../../../src/clients/tls/guard-access.ts';
import { probeTls } from '../../../src/clients/tls/probe.ts';
import { withTls } from '../../../src/clients/tls/with-tls.ts';
import { readTls } from '../../../src/config/read-tls.ts';
import { ConfigVariables } from '../../../src/config/variables.ts';
import { requireVariables, secretVariables } from '../../../src/system/variables.ts';
import { createAuthority } from '../../support/certificates.ts';
import { projectWith } from '../../support/project-files.ts';

const { ca, issue } = createAuthority();
const client = issue();
const encrypted = issue({ passphrase: 'open sesame' });

function variablesOf(setting: object) {
  const files = { 'client.key': encrypted.key, '.env': 'TEST_TLS_NAME=db.example' };
  const variables = new ConfigVariables(projectWith(files));
  readTls(setting, variables, (field) => `at ${field}`);
  return variables.used;
}

it.each([
  [/^at ca: tls.ca: .*absent.crt/, { ca: 'absent.crt' }],
  [/^at ca: .*expected a certificate/, { ca: 'client.key' }],
  [/^at cert: .*tls.key is missing/, { cert: client.cert }],
  [/^at cert: .*expired at 2021/, issue({ isExpired: true })],
  [/^at key: .*does not match/, { ...client, key: issue().key }],
  [/^at key: .*is encrypted/, encrypted],
  [/^at passphrase: .*does not decrypt/, { ...encrypted, passphrase: 'wrong' }],
  [/^at key: .*nor PEM text$/, { ...client, key: btoa(client.key) }],
])('reports %s only when the system runs', (message, setting) => {
  const variables = variablesOf(setting);
  expect(() => requireVariables(variables)).toThrow(message);
});

it('hides the key and its passphrase, but not the name of a server', () => {
  const setting = { ...encrypted, key: 'client.key', passphrase: 'open sesame' };
  const secrets = secretVariables(variablesOf({ ...setting, serverName: `\${TEST_TLS_NAME}` }));
  expect(secrets.map(({ value }) => value)).toEqual([encrypted.key, 'open sesame']);
});

it.each([
  ['198.18.0.2', 'compose', undefined, true],
  ['db-1', 'compose', undefined, true],
  ['db', 'compose', undefined, true],
  ['127.0.0.1', 'compose', undefined, false],
  ['198.18.0.2', 'attach', undefined, true],
  ['db-1', 'attach', undefined, false],
  ['db-1.svc', 'attach', '{node}.svc', true],
  ['198.18.0.2', 'attach', '{node}.svc', false],
])(
  'behind a tunnel, a certificate for %s (%s, serverName %s) is accepted: %s',
  async (host, kind, serverName, isAccepted) => {
    const server = createServer(issue({ hosts: [host] }), (socket) =>
      socket.on('error', () => undefined),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const own = { folder: '.', definition: { node: { [kind]: {} } }, aliasesOf: () => ['db'] };
    const links = {
      home: 'db-1',
      ...tlsLinksOf(own, () => ({ clock: {}, host: () => '198.18.0.2' })),
    };
    const socket = connect(
      server.address().port,
      '127.0.0.1',
      withTls(links, { ca, serverName }).tls(),
    );
    onTestFinished(() => {
      socket.destroy();
      server.close();
    });
    const result = await once(socket, 'secureConnect').then(
      () => 'accepted',
      (error) => accessProblemOf(error).message,
    );
    expect(result).toContain(isAccepted ? 'accepted' : 'is for another host');
  },
);

it.each([
  ['HTTP/1.0 404 Not Found', true],
  ['-NOAUTH Authentication required', true],
  ['HTTP/1.0 400 Bad Request', false],
])('a server that drops a handshake and replies "%s" has no TLS: %s', async (reply, isPlain) => {
  const server = createPlainServer((socket) => {
    socket.on('error', () => undefined);
    socket.once('data', (data) => socket.end(String(data).startsWith('GET') ? reply : ''));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const problem = await probeTls({ host: '127.0.0.1', port: server.address().port }, { ca });
  expect(problem !== null).toBe(isPlain);
});

it.each([true, undefined])('with isSimulated %s, decides whether to probe', (isSimulated) => {
  const links = tlsLinksOf({ definition: { node: {} } }, () => ({ isSimulated }));
  expect(mayBeTlsMismatch(links, new Error('socket hang up'))).toBe(!isSimulated);
});

it('a bundled client declares its TLS, which the simulator refuses', () => {
  expect(readyClient('redis', { tls: true }).usesTls).toBe(true);
  expect(readyClient('redis').usesTls).toBeUndefined();
});

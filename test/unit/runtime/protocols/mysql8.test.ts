// The parts of MySQL 8's protocol that MariaDB lacks.

import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { connect as connectTls, TLSSocket } from 'node:tls';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createSelfSigned } from '../../../../src/runtime/sandbox/self-signed.ts';
import { tappedProxy } from '../../../support/tapped-proxy.ts';
import { dialogue, play } from './conversation.ts';
import { MYSQL_OK, mysql, mysqlStart, textOf } from './messages.ts';

const DEPRECATE_EOF = 1 << 24;
const UPDATE = mysql(0, '\x03UPDATE t SET n = 1');
const after = (...texts) => play([...mysqlStart(DEPRECATE_EOF), ...dialogue(...texts)]);

it('reads a prepared statement without metadata, and its cursor without EOF packets', () => {
  const { lines } = after(
    mysql(0, '\x16SELECT n FROM t'),
    mysql(1, '\0\x01\0\0\0\x01\0\0\0\0\0\0\0'),
    mysql(0, '\x17\x01\0\0\0\x01\x01\0\0\0'),
    mysql(1, '\x01\0') + mysql(2, '\xfe\0\0\x42\0\0\0'),
  );
  expect(lines.slice(-2)).toEqual(['prepare: ok', 'SELECT FROM t: ok']);
});

it('ends a transaction when a pool resets its connection', () => {
  const begin = [mysql(0, '\x03BEGIN'), mysql(1, '\0\0\0\x03\0\0\0')];
  const { calls } = after(...begin, mysql(0, '\x1f'), MYSQL_OK, UPDATE);
  expect(calls.at(-1).isInTransaction).toBe(false);
});

describe('a login with caching_sha2_password', () => {
  const GREETING = mysql(0, `\n8.4\0${'\xff'.repeat(31)}\0caching_sha2_password\0`);
  const WITH_TLS = '\0\x0a\0\0';
  const identity = createSelfSigned('db');

  /** The server confirms each packet, and closes directly behind its reply to `UPDATE`. */
  async function greet(spec) {
    const received: string[] = [];
    const server = createServer(async (socket) => {
      socket.on('error', () => undefined).write(GREETING, 'latin1');
      while (socket.read(mysql(1, WITH_TLS).length) === null)
        await new Promise((resolve) => socket.once('readable', resolve));
      const secure = new TLSSocket(socket, { isServer: true, ...identity });
      secure.on('error', () => undefined);
      secure.on('data', (bytes) => {
        received.push(textOf(bytes));
        secure[textOf(bytes) === UPDATE ? 'end' : 'write'](MYSQL_OK, 'latin1');
      });
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const proxy = await tappedProxy(server.address().port, { spec });
    const socket = connect(proxy.port, '127.0.0.1');
    socket.on('error', () => undefined);
    return { ...proxy, received, socket, greeting: textOf((await once(socket, 'data'))[0]) };
  }

  async function startTls(options, spec) {
    const { socket, greeting, ...proxy } = await greet(spec);
    expect(greeting).toBe(GREETING);
    socket.write(mysql(1, WITH_TLS), 'latin1');
    const client = connectTls({ socket, ...options }).on('error', () => undefined);
    const send = async (text) => {
      client.write(text, 'latin1');
      return textOf((await once(client, 'data'))[0]);
    };
    return { ...proxy, send };
  }

  it('keeps TLS at both ends, and has calls that can fail', async () => {
    const { send, faults, calls, tlsRefusals } = await startTls({ rejectUnauthorized: false });
    expect(await send(mysql(2, WITH_TLS))).toBe(MYSQL_OK);
    faults.set('UPDATE t', (call) => call.fail());
    expect(await send(UPDATE)).toContain('Lock wait timeout');
    expect(await send(UPDATE)).toBe(MYSQL_OK);
    expect([calls, tlsRefusals]).toEqual([['UPDATE t: ok'], []]);
  });

  const LINK = { from: 'app', to: 'db' };
  const planWith = (...plaintext) => ({ plan: [{ kind: 'point', params: { plaintext } }] });

  it.each([
    ['a first run', undefined],
    ['a plan', planWith({ ...LINK, decrypt: true })],
  ])('notes that %s decrypts the link', async (_, spec) => {
    const { send, notes, plaintext } = await startTls({ rejectUnauthorized: false }, spec);
    await send(mysql(2, WITH_TLS));
    expect(notes).toEqual([expect.stringContaining('does not verify that of db')]);
    expect(plaintext).toEqual([{ ...LINK, decrypt: true }]);
  });

  it.each([
    ['in a plan without `decrypt`', planWith(LINK)],
    ['in a resumed sweep that declined it', { exploration: { learned: { plaintext: [LINK] } } }],
    ['in a replay of a first run that declined it', { exploration: { tlsServers: [] } }],
    ['after decryption has failed', { exploration: { tlsServers: [], undecryptable: ['db'] } }],
  ])('declines TLS %s', async (_, spec) => {
    const { greeting } = await greet(spec);
    expect(greeting).not.toBe(GREETING);
    expect(greeting.replace('\xf7', '\xff')).toBe(GREETING);
  });

  it("keeps the server's certificate if a plan does not list the link", async () => {
    const { send, calls } = await startTls({ ca: identity.cert, servername: 'db' }, planWith());
    expect(await send(mysql(2, WITH_TLS))).toBe(MYSQL_OK);
    expect(calls).toContain('exchange: ok');
  });

  it('is reported as refused if the client verifies the certificate', async () => {
    const { send, received, tlsRefusals } = await startTls({ ca: identity.cert, servername: 'db' });
    await expect(send(mysql(2, WITH_TLS))).rejects.toThrow(/self.signed/);
    await expect.poll(() => tlsRefusals).toEqual(['db']);
    expect(received).toEqual([]);
  });
});

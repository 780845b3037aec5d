// Recording fakes of npm drivers. Each replaces the methods that would use the network.

import { EventEmitter } from 'node:events';
import { vi } from 'vitest';
import type { Fake } from './fake-server.ts';

/** The node with this host name is the primary, and the others follow it. */
export const PRIMARY_HOST = '127.0.0.1';

// biome-ignore lint/suspicious/noExplicitAny: a fake implements one overload, and reads private fields.
type Untyped = any;
type Method = (this: Untyped, ...values: Untyped[]) => unknown;

function replace(object: Untyped, method: string, fake: Method): void {
  vi.spyOn(object, method).mockImplementation(fake);
}

export const postgresql: Fake = async (note) => {
  const { prototype } = (await import('pg')).default.Client;
  replace(prototype, 'end', async () => undefined);
  replace(prototype, 'connect', async function () {
    note('connect', this.port, this.user, this.password, this.database, Boolean(this.ssl));
  });
  replace(prototype, 'query', async function (text: string, values: unknown) {
    note(this.host, text, values);
    const follows = this.host !== PRIMARY_HOST;
    const rows = [{ follows, state: follows ? 'streams' : 'leads', behind: false }];
    return { rowCount: 1, rows: text.startsWith('SELECT value') ? [] : rows };
  });
  return undefined;
};

export const mysql: Fake = async (note) => {
  replace((await import('mysql2')).default, 'createConnection', (options) => {
    const { port, user, password, ssl } = options;
    const config = {};
    const query = async (sql: string, values: unknown): Promise<unknown> => {
      note(sql, values);
      if (sql.startsWith('SHOW VARIABLES')) return [[{ Variable_name: 'read_only', Value: 'OFF' }]];
      return [/^(SELECT|SHOW)/.test(sql) ? [] : { affectedRows: 1 }];
    };
    const connect = async (): Promise<void> =>
      note('connect', port, user, password, Boolean(ssl), config);
    options.stream.on('error', () => undefined);
    const ignore = (): void => undefined;
    return {
      config,
      on: ignore,
      end: ignore,
      startTLS: ignore,
      promise: () => ({ connect, query }),
    };
  });
  return undefined;
};

export const mongodb: Fake = async (note, inTurn) => {
  const { prototype } = (await import('mongodb')).MongoClient;
  replace(prototype, 'close', async () => undefined);
  replace(prototype, 'connect', async function () {
    const { hosts, credentials, tls } = this.options;
    // The driver redacts the user and the password in JSON.
    const login = credentials && [credentials.username, credentials.password];
    note('connect', hosts[0].port, credentials, login, tls);
    await inTurn(hosts[0].host);
    return this;
  });
  replace(prototype, 'startSession', () => ({
    startTransaction: (options: object) => note('startTransaction', options),
    commitTransaction: async () => note('commitTransaction'),
    endSession: async () => undefined,
  }));
  replace(prototype, 'db', function () {
    const { host } = this.options.hosts[0];
    const isWritablePrimary = host === PRIMARY_HOST;
    const request =
      (name: string, options: object, result: unknown) =>
      async (...values: readonly unknown[]) => {
        note(host, name, options, values);
        return result;
      };
    return {
      command: async () => ({ setName: 'a', isWritablePrimary, secondary: !isWritablePrimary }),
      collection: (_: string, options: object) => ({
        findOne: request('findOne', options, null),
        updateOne: request('updateOne', options, { matchedCount: 1, upsertedCount: 1 }),
      }),
    };
  });
  return undefined;
};

/** The server refuses this password, so the client tries the login of sentinels. */
export const REFUSED_PASSWORD = 'refused';

export const redis: Fake = async (note, inTurn) => {
  const { prototype } = (await import('ioredis')).Redis;
  replace(prototype, 'disconnect', () => undefined);
  replace(prototype, 'connect', async function () {
    const { port, username, password, tls } = this.options;
    note('connect', port, username, password, Boolean(tls));
    if (password === REFUSED_PASSWORD) throw new Error('WRONGPASS invalid password');
    await inTurn(this.options.host);
    this.status = 'ready';
    this.stream = Object.assign(new EventEmitter(), { destroy: () => undefined });
  });
  replace(prototype, 'sendCommand', async function ({ name, args }) {
    const { host } = this.options;
    // A new connection only asks whether the server is in a Redis Cluster.
    if (name === 'cluster') throw new Error('ERR This instance has cluster support disabled');
    note(host, name, args);
    const replies: Readonly<Record<string, unknown>> = {
      ...{ role: [host === PRIMARY_HOST ? 'master' : 'slave'], sentinel: [host, '6379'] },
      ...{ hello: ['mode', 'sentinel'], info: 'role:master', smembers: [], eval: 1, wait: 9 },
    };
    return replies[name.toLowerCase()] ?? 'OK';
  });
  return undefined;
};

export const s3: Fake = async (note) => {
  const { prototype } = (await import('@aws-sdk/client-s3')).S3;
  replace(prototype, 'send', async function (command) {
    const { protocol, port } = await this.config.endpoint();
    // The signature of a fixed request shows the login and the region, if the client uses them.
    const fixed = { method: 'GET', protocol, hostname: 's3', path: '/', headers: {} };
    const signed = await (await this.config.signer()).sign(fixed, { signingDate: new Date(0) });
    note(command.constructor.name, command.input, protocol, port, signed.headers.authorization);
    return {
      // Another client has stored this element.
      Contents: [{ Key: `${command.input.Prefix}2` }],
      Body: { transformToString: async () => '2' },
    };
  });
  return undefined;
};

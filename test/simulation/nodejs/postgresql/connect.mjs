// Connects to the node `db`.

import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';

export async function connect(options) {
  for (;;) {
    const client = new pg.Client({ host: 'db', user: 'shop', password: "it's", ...options });
    client.on('error', () => undefined);
    try {
      await client.connect();
      return client;
    } catch (error) {
      if (!['ECONNREFUSED', '57P03'].includes(error.code)) throw error;
      await sleep(100);
    }
  }
}

export const valueOfQuery = async (client, text, values) =>
  (await client.query({ text, values, rowMode: 'array' })).rows[0][0];

export const outcomeOf = (promise) =>
  promise.then(
    () => 'ok',
    (error) => error.code ?? error.message,
  );

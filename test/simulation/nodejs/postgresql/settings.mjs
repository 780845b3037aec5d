// Prints the settings that a new session gets.

import { connect, valueOfQuery } from './connect.mjs';

const client = await connect();
for (const name of [
  'transaction_isolation',
  'max_prepared_transactions',
  'timezone',
  'shared_buffers',
  'work_mem',
]) {
  console.log(await valueOfQuery(client, `SHOW ${name}`));
}
await client.end();

// A store for registers, counters and lists. The first node holds the data and executes one request
// at a time. The other nodes forward requests to it without retries, so kills and partitions leave
// indeterminate operations, of which some took effect and some did not.

import { type Body, defineProgram, type Json, MaelstromError, type Message } from 'ordeal';
import { Table } from './table.ts';

const PRIMARY = 'n1';

export const store = defineProgram(import.meta.url, ({ id, options, ...env }) => {
  let table: Table;
  let bugStartsAt = Number.POSITIVE_INFINITY;
  let turn: Promise<void> = Promise.resolve();

  async function serve({ src, dest, body }: Message): Promise<void> {
    const reply = { ...execute(table, body), in_reply_to: body.msg_id as number };
    // The planted bug: writes are acknowledged from memory, and the next kill loses them.
    if (table.isChanged && env.clock.wall() < bugStartsAt) await table.commit();
    if (dest === id) env.send(src, reply);
    else env.send(dest, { type: 'relay', client: src, reply });
  }

  return {
    async start() {
      table = new Table(env.storage);
      const installedAt = Number(env.storage.read('installed') ?? env.clock.wall());
      const bugAfterMs = Number(options['bug-after']) * 1_000;
      if (bugAfterMs > 0) bugStartsAt = installedAt + bugAfterMs;
      env.storage.replace('installed', String(installedAt));
      env.log('started');
      await env.storage.sync();
    },
    receive(message) {
      const { src, body } = message;
      if (body.type === 'status') env.send(src, { type: 'ok', in_reply_to: body.msg_id as number });
      else if (body.type === 'relay') env.send(body['client'] as string, body['reply'] as Body);
      else if (id !== PRIMARY) env.send(PRIMARY, { type: 'forward', request: message });
      else {
        const request = body.type === 'forward' ? (body['request'] as Message) : message;
        turn = turn.then(() => serve(request));
      }
    },
  };
});

function execute(table: Table, { type, key, from, value = null }: Body): Body {
  if (type === 'txn') return { type: 'ok', value: transact(table, value as readonly MicroOp[]) };
  const current = table.get(key as string);
  if (type === 'read') return { type: 'ok', value: current };
  if (type === 'cas' && current !== from) {
    return { type: 'error', code: MaelstromError.preconditionFailed, text: `found ${current}` };
  }
  table.set(key as string, type === 'add' ? Number(current) + Number(value) : value);
  return { type: 'ok' };
}

type MicroOp = readonly [f: string, key: string, value: Json];

function transact(table: Table, operations: readonly MicroOp[]): readonly MicroOp[] {
  return operations.map(([f, key, element]) => {
    const list = table.get(key) as readonly Json[] | null;
    if (f === 'r') return [f, key, list];
    table.set(key, [...(list ?? []), element]);
    return [f, key, element];
  });
}

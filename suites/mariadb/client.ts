// The SQL of each workload. Every operation is one transaction.

import type { ResultSetHeader } from 'mysql2';
import {
  type Append,
  type Call,
  type ClientDefinition,
  fail,
  type Links,
  type Outcome,
  ok,
  type Read,
  type Write,
} from 'ordeal';
import { catchUp } from './catch-up.ts';
import type { Connection } from './connection.ts';
import { Session } from './session.ts';
import { ELEMENTS, LISTS, REGISTERS } from './tables.ts';

export type Workloads = 'append' | 'set' | 'register' | 'list-append' | 'rw-register';

type Work<T> = (connection: Connection) => Promise<T>;
type Done<Value, Change> = readonly ['r', key: string, value: Value | null] | Change;

const APPEND = `INSERT INTO ${LISTS} VALUES (?, ?)
  ON DUPLICATE KEY UPDATE value = CONCAT(value, ',', VALUES(value))`;
const WRITE = `INSERT INTO ${REGISTERS} VALUES (?, ?) ON DUPLICATE KEY UPDATE value = VALUES(value)`;
const CREATE = `INSERT IGNORE INTO ${REGISTERS} (value, name) VALUES (?, ?)`;
const SWAP = `UPDATE ${REGISTERS} SET value = ? WHERE name = ? AND value = ?`;
const ADD = `INSERT INTO ${ELEMENTS} VALUES (?, ?)`;

function reader<T>(table: string, parse: (values: string[]) => T): (key: string) => Work<T> {
  return (key) => async (connection) => {
    const rows = await connection.query(`SELECT value FROM ${table} WHERE name = ?`, [key]);
    return parse(rows.map(({ value }) => String(value)));
  };
}

const readList = reader(LISTS, ([list]) => list?.split(',').map(Number) ?? null);
const readRegister = reader(REGISTERS, ([value]) => (value === undefined ? null : Number(value)));
const readSet = reader(ELEMENTS, (values) => values.map(Number));

function change(sql: string, key: string, value: unknown): Work<void> {
  return async (connection) => void (await connection.query(sql, [key, value]));
}

function inOrder<Value, Change extends Append | Write>(
  operations: readonly (Read | Change)[],
  read: (key: string) => Work<Value | null>,
  sql: string,
): Work<Done<Value, Change>[]> {
  return async (connection) => {
    const done: Done<Value, Change>[] = [];
    for (const operation of operations) {
      const [f, key, value] = operation;
      if (f === 'r') {
        done.push([f, key, await read(key)(connection)]);
      } else {
        await connection.query(sql, [key, value]);
        done.push(operation as Change);
      }
    }
    return done;
  };
}

export function client(links: Links): ClientDefinition<Workloads> {
  const routed = new Session(links);
  const home = new Session(links, true);
  const run = <T>(work: Work<T>, call?: Call): Promise<Outcome<T>> =>
    (call?.onHome ? home : routed).transaction(work, call);
  return {
    append: {
      append: (key, element, call) => run(change(APPEND, key, element), call),
      read: (key, call) => run(readList(key), call),
    },
    set: {
      add: (set, element, call) => run(change(ADD, set, element), call),
      read: (set, call) =>
        run(async (connection) => {
          // With several nodes, the run repeats the final reads until they agree.
          if (call.isFinal && links.nodes.length === 1) await catchUp(connection);
          return readSet(set)(connection);
        }, call),
    },
    register: {
      read: (key, call) => run(readRegister(key), call),
      write: (key, value, call) => run(change(WRITE, key, value), call),
      async cas(key, [from, to], call) {
        const sql = from === null ? CREATE : SWAP;
        const outcome = await run(
          (each) => each.query<ResultSetHeader>(sql, [to, key, from]),
          call,
        );
        if (outcome.type !== 'ok') return outcome;
        return outcome.value.affectedRows === 0 ? fail('precondition') : ok();
      },
    },
    'list-append': {
      txn: (steps, call) => run(inOrder<number[], Append>(steps, readList, APPEND), call),
    },
    'rw-register': {
      txn: (steps, call) => run(inOrder<number, Write>(steps, readRegister, WRITE), call),
    },
    close() {
      routed.close();
      home.close();
    },
  };
}

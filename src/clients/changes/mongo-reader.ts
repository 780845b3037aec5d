// Watches the collections that calls may change, in all databases of a MongoDB server.

import type { Document } from 'mongodb';
import { NAME_LENGTH_MAX, tablePattern } from '../../runtime/calls/protocols/names.ts';
import { type MongoConnection, mongodb } from '../databases/mongodb.ts';
import { Connections } from './connections.ts';
import { diffRows } from './diff-rows.ts';
import { type Collection, type Comparison, compareWith, watchCollection } from './mongo-watch.ts';
import {
  type Access,
  type Server,
  type ServerReader,
  type ServerWatch,
  shortestName,
  tooManyRows,
} from './server.ts';
import type { RowChange } from './types.ts';

/** `aggregate` is absent, because it names the collection that it reads. */
const NAMES_COLLECTION = /^(?:insert|update|delete|findAndModify|drop) (.+)$/i;
const CHANGES_NO_DOCUMENTS = /^((commit|abort)Transaction|(create|drop)Indexes|create|collMod)\b/;

export class MongoReader implements ServerReader {
  readonly #connections: Connections<MongoConnection>;
  #collections: readonly Collection[] = [];

  constructor(server: Server) {
    this.#connections = new Connections(server, mongodb);
  }

  watch(calls: readonly string[], access: Access): Promise<ServerWatch> {
    const writes = calls.filter((call) => !CHANGES_NO_DOCUMENTS.test(call));
    return this.#connections.use('', access, async (connection) => {
      const comparisons = new Map<string, Comparison | null>();
      const [tables, obstacles]: [string[], string[]] = [[], []];
      for (const collection of await this.#find(writes, connection)) {
        const own = writes.filter((call) => mayChange(call, collection));
        const result = await watchCollection(collection, own, connection);
        const table = this.#nameOf(collection);
        tables.push(table);
        if (typeof result === 'string') obstacles.push(tooManyRows(table, result));
        comparisons.set(collection.namespace, typeof result === 'string' ? null : result);
      }
      const changes: ServerWatch['changes'] = (signal) =>
        this.#connections.use('', { ...access, signal }, (current) =>
          this.#changes(writes, comparisons, current),
        );
      return { tables, obstacles, changes };
    });
  }

  close(): void {
    this.#connections.close();
  }

  async #changes(
    writes: readonly string[],
    comparisons: ReadonlyMap<string, Comparison | null>,
    connection: MongoConnection,
  ): Promise<readonly RowChange[]> {
    const changes: (readonly RowChange[])[] = [];
    const text = (document: Document): string => JSON.stringify(connection.toJson(document));
    for (const collection of await this.#find(writes, connection)) {
      const compare = comparisons.get(collection.namespace);
      if (compare === null) continue;
      const { before, after } = await (compare ?? compareWith([], collection))(connection);
      const versions = { before: before.map(text), after: after.map(text) };
      changes.push(diffRows(this.#nameOf(collection), ['_id'], versions, JSON.parse));
    }
    return changes.flat();
  }

  /** A first write creates its collection and database. A dropped collection stays, as an empty one. */
  async #find(
    writes: readonly string[],
    connection: MongoConnection,
  ): Promise<readonly Collection[]> {
    const isKnown = (call: string): boolean =>
      this.#collections.some(({ name }) => name === NAMES_COLLECTION.exec(call)?.[1]);
    if (!writes.every(isKnown)) {
      const all = [...this.#collections, ...(await listCollections(connection))];
      this.#collections = [...new Map(all.map((each) => [each.namespace, each])).values()];
    }
    return this.#collections.filter((each) => writes.some((call) => mayChange(call, each)));
  }

  #nameOf({ database, name }: Collection): string {
    const paths = this.#collections.map((each) => [each.database, each.name]);
    return shortestName([database, name], paths);
  }
}

function mayChange(call: string, { name }: Collection): boolean {
  if (call.length >= NAME_LENGTH_MAX) return true;
  const pattern = NAMES_COLLECTION.exec(call)?.[1];
  return pattern === undefined || pattern === tablePattern(name);
}

async function listCollections(connection: MongoConnection): Promise<readonly Collection[]> {
  const [reply] = await connection.command('admin', { listDatabases: 1, nameOnly: true });
  const collections: Collection[] = [];
  for (const { name: database } of reply!['databases']) {
    if (database === 'local' || database === 'config') continue;
    const listed = await connection.command(database, { listCollections: 1 });
    for (const { name, type, options } of listed) {
      if (type === 'view' || name.startsWith('system.')) continue;
      const isOrdinary = type === 'collection' && !options.capped && !options.clusteredIndex;
      collections.push({ database, name, namespace: `${database}.${name}`, isOrdinary });
    }
  }
  return collections;
}

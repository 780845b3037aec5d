// Watches the tables that calls may change, in all databases of an SQL server.

import type { DatabaseConnection } from '../databases/driver.ts';
import { Connections } from './connections.ts';
import {
  type Access,
  type Server,
  type ServerReader,
  type ServerWatch,
  shortestName,
} from './server.ts';
import type { Dialect, Execute, SqlObject } from './sql-dialect.ts';
import { Catalog, obstaclesOf, statementsOf } from './sql-scope.ts';
import { type SqlDatabase, watchTables } from './sql-watch.ts';

export class SqlReader implements ServerReader {
  readonly #connections: Connections<DatabaseConnection>;
  readonly #dialect: Dialect;
  /** Null if it must be read again. */
  #catalogs: ReadonlyMap<string, Catalog> | null = null;
  readonly #logged = new Map<string, Set<string>>();

  constructor(server: Server, dialect: Dialect) {
    this.#connections = new Connections(server, dialect.driver);
    this.#dialect = dialect;
  }

  async watch(calls: readonly string[], access: Access): Promise<ServerWatch> {
    const statements = statementsOf(calls);
    const catalogs = await this.#catalogsFor(statements, access);
    const obstacles = obstaclesOf(statements, [...catalogs.values()]);
    const watches: ServerWatch[] = [];
    // After an error, or a request that changes the schema, the catalogs may be outdated.
    this.#catalogs = null;
    for (const [name, catalog] of catalogs) {
      const database = this.#database(name, catalogs, access);
      watches.push(await watchTables(database, catalog.scopeOf(statements), access.signal));
    }
    if (obstacles.length === 0) this.#catalogs = catalogs;
    return {
      tables: watches.flatMap(({ tables }) => tables),
      obstacles: [...obstacles, ...watches.flatMap((watch) => watch.obstacles)],
      changes: async (signal) =>
        (await Promise.all(watches.map((watch) => watch.changes(signal)))).flat(),
    };
  }

  close(): void {
    this.#connections.close();
  }

  async #catalogsFor(
    statements: readonly string[],
    access: Access,
  ): Promise<ReadonlyMap<string, Catalog>> {
    const cached = this.#catalogs;
    if (cached === null) this.#logged.clear();
    else if (isComplete([...cached.values()], statements)) return cached;
    const catalogs = new Map<string, Catalog>();
    for (const name of await this.#dialect.databases(this.#executor('', access))) {
      catalogs.set(name, new Catalog(await this.#dialect.catalog(this.#executor(name, access))));
    }
    return catalogs;
  }

  #database(
    name: string,
    catalogs: ReadonlyMap<string, Catalog>,
    { cluster }: Access,
  ): SqlDatabase {
    const logged = this.#logged.get(name) ?? new Set<string>();
    this.#logged.set(name, logged);
    const paths = [...catalogs].flatMap(([each, { tables }]) =>
      tables.map((table) => pathOf(each, table)),
    );
    return {
      dialect: this.#dialect,
      logged,
      executor: (signal) => this.#executor(name, { cluster, signal }),
      nameOf: (table) => shortestName(pathOf(name, table), paths),
    };
  }

  #executor(database: string, access: Access): Execute {
    return <Row>(template: string) =>
      this.#connections.use(database, access, (connection) =>
        connection.query({ template, scope: {}, expectsNoRows: false }),
      ) as Promise<readonly Row[]>;
  }
}

function pathOf(database: string, { schema, name }: SqlObject): readonly string[] {
  return [database, schema, name];
}

/** Numbered tables such as `events_2031` may gain siblings at any time. */
function isComplete(catalogs: readonly Catalog[], statements: readonly string[]): boolean {
  return (
    obstaclesOf(statements, catalogs).length === 0 &&
    !statements.some((statement) => statement.includes('{id}'))
  );
}

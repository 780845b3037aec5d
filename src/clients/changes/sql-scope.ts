// Finds the tables that SQL calls may change, from the calls' names and the catalog.

import {
  identifierPattern,
  NAME_LENGTH_MAX,
  tablePattern,
} from '../../runtime/calls/protocols/names.ts';
import type { SqlObject } from './sql-dialect.ts';

/** The name of a statement that may change any table. */
export const ANY_STATEMENT = 'query';

const NAMES_TABLE =
  /^(?:(?:INSERT|REPLACE|MERGE) INTO|UPDATE|DELETE FROM|TRUNCATE|COPY|CREATE TABLE) (".+"|\S+)$/;
const NEVER_DELETES = /^(INSERT|UPDATE|COPY|CREATE)/;
const CHANGES_NO_ROWS =
  /^(BEGIN|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|PREPARE|XA|(UN)?LOCK|NOTIFY|SET|SHOW|VACUUM|ANALYZE|(CREATE|DROP) INDEX)\b/;
const HARMLESS_FUNCTION =
  /^SELECT (FROM )?(pg_\w*(advisory|notify|sleep)\w*|(next|set)val|sleep|(get|release|release_all)_locks?)\(/;
const CHANGES_SCHEMA = /^(ALTER|DROP|RENAME|CREATE (SCHEMA|DATABASE|TRIGGER|TABLE .*\{id\}))/;

export interface Scope {
  readonly tables: readonly SqlObject[];
  /** The objects that a deletion may reach through a foreign key. */
  readonly cascaded: ReadonlySet<SqlObject>;
  /** The tables from which no statement deletes, so that a missing row has been updated. */
  readonly undeleted: readonly SqlObject[];
  readonly mayTruncate: boolean;
}

/** The statements that may change rows. One call may combine several. */
export function statementsOf(calls: readonly string[]): readonly string[] {
  const statements = calls.flatMap((call) => {
    const parts = call.split('; ');
    // The rest of a cut name is unknown, so it may change any table.
    return call.length < NAME_LENGTH_MAX ? parts : [...parts.slice(0, -1), ANY_STATEMENT];
  });
  return [...new Set(statements)].filter(
    (statement) => !CHANGES_NO_ROWS.test(statement) && !HARMLESS_FUNCTION.test(statement),
  );
}

/** `catalogs` are those of all databases of the server. */
export function obstaclesOf(
  statements: readonly string[],
  catalogs: readonly Catalog[],
): readonly string[] {
  return statements.flatMap((statement) => {
    if (CHANGES_SCHEMA.test(statement)) return [`${statement} changes the schema`];
    const name = NAMES_TABLE.exec(statement)?.[1];
    if (name === undefined || catalogs.some((each) => each.named(name).length > 0)) return [];
    return [`${statement} names no permanent table that Ordeal can read`];
  });
}

export class Catalog {
  readonly tables: readonly SqlObject[];
  readonly #byId: ReadonlyMap<string, SqlObject>;
  readonly #byPattern = new Map<string, SqlObject[]>();

  constructor(objects: readonly SqlObject[]) {
    this.tables = objects.filter(({ kind }) => kind === 'table');
    this.#byId = new Map(objects.map((object) => [object.id, object]));
    for (const object of objects) {
      // The wire's name is in lower case unless it was quoted.
      const names = [object.name, object.name.toLowerCase()];
      // A client that does not use UTF-8 gets the coarser pattern.
      for (const pattern of new Set([
        ...names.map(tablePattern),
        ...names.map(identifierPattern),
      ])) {
        this.#byPattern.set(pattern.toLowerCase(), [...new Set([...this.named(pattern), object])]);
      }
    }
  }

  named(pattern: string): readonly SqlObject[] {
    return this.#byPattern.get(pattern.toLowerCase()) ?? [];
  }

  scopeOf(statements: readonly string[]): Scope {
    // For each object, whether rows may be deleted from it.
    const reached = new Map<SqlObject, boolean>();
    const cascaded = new Set<SqlObject>();
    const visit = (object: SqlObject, deletes: boolean): void => {
      if (reached.get(object) === true || reached.get(object) === deletes) return;
      reached.set(object, deletes);
      for (const { to, on } of object.links) {
        const target = this.#byId.get(to);
        if (target === undefined || (on === 'delete' && !deletes)) continue;
        if (on === 'delete') cascaded.add(target);
        visit(target, deletes && on !== 'update');
      }
      const mayDelete = deletes || /\b(delete|replace|truncate|execute)\b/i.test(object.code);
      for (const target of this.#mentionedIn(object.code)) visit(target, mayDelete);
    };
    for (const statement of statements) {
      const name = NAMES_TABLE.exec(statement)?.[1];
      const objects = name ? this.named(name) : [...this.tables, ...this.#mentionedIn(statement)];
      for (const object of objects) visit(object, !NEVER_DELETES.test(statement));
    }
    const texts = [...statements, ...[...reached.keys()].map(({ code }) => code)];
    const mayTruncate = texts.some((text) => /\btruncate\s/i.test(text));
    // TRUNCATE takes a list of tables, and may cascade along any foreign key.
    const tables = this.tables.filter((table) => mayTruncate || reached.has(table));
    const undeleted = tables.filter((table) => !mayTruncate && !reached.get(table));
    return { tables, cascaded, undeleted, mayTruncate };
  }

  /** Dynamic SQL may change any table. */
  #mentionedIn(code: string): readonly SqlObject[] {
    const text = code.toLowerCase().replace(/\b(new|old)\.\w+/g, '');
    const words = [...text.matchAll(/([\p{L}\w$]+)/gu), ...text.matchAll(/["`](?=([^"`]+))/g)];
    const mentioned = words.flatMap(([, word = '']) =>
      this.named(identifierPattern(word)).filter(({ name }) => name.toLowerCase() === word),
    );
    return /\bexecute\b/.test(text) ? [...mentioned, ...this.tables] : mentioned;
  }
}

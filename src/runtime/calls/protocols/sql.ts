// Names SQL statements, for PostgreSQL and MySQL.

import { shortHash } from '../../../base/short-hash.ts';
import { type Label, label, renamed } from './parser.ts';
import {
  beginsNestedWrite,
  callsSeveralFunctions,
  callsUnknownFunction,
  effectsOf,
  type SqlEffects,
  writesOthers,
} from './sql-effects.ts';
import {
  formerObjectAt,
  type ObjectReader,
  objectReader,
  type SqlObject,
  withoutIds,
} from './sql-objects.ts';
import { collapseLists, isIdentifier, type SqlDialect, splitStatements } from './sql-tokens.ts';

export interface Statement extends Label, SqlEffects {
  /** Its offset in the query. */
  readonly start: number;
}

/** A prepared statement whose text is not known. */
export const UNKNOWN_STATEMENT: Statement = { ...label('write', 'EXECUTE'), start: 0 };

const SESSION_VERBS = /^(set|reset|show|use|discard|deallocate|prepare|close|listen|unlisten)$/;
const SCHEMA_READS =
  /^(desc(ribe)?|show (full )?(columns|fields|tables?|index(es)?|keys|create))( |$)/;
const OTHER_VERBS =
  /^(do|execute|notify|grant|revoke|comment|vacuum|analyze|optimize|reindex|cluster|checkpoint|flush|kill|load|explain|unlock)$/;
const WRITE_VERBS: ReadonlyMap<string, string> = new Map([
  ['insert', 'INSERT INTO'],
  ['replace', 'REPLACE INTO'],
  ['merge', 'MERGE INTO'],
  ['update', 'UPDATE'],
  ['delete', 'DELETE FROM'],
  ['truncate', 'TRUNCATE'],
  ['lock', 'LOCK'],
  ['call', 'CALL'],
]);
const OBJECT_KINDS =
  /^(table|index|view|schema|database|sequence|type|function|procedure|trigger|extension|user|role)$/;
/** The functions and keywords in queries that set up or test a connection. */
const SESSION_WORDS =
  /^(select|exists|in|and|or|not|as|cast|coalesce|count|version|now|database|schema|user|current_\w+|set_config|connection_id|convert_tz|pg_backend_pid|pg_advisory_unlock_all|pg_is_in_recovery|unnest|generate_series)$/;
/** These wait for nothing, so a real server has no transient error for them. */
const INFALLIBLE =
  /^(SAVEPOINT|RELEASE|ROLLBACK|UNLOCK|XA|PREPARE|COMMIT PREPARED|SELECT (pg_advisory_unlock|release_(all_)?lock|last_insert_id|row_count|found_rows))/;

export function describeSql(text: string, dialect: SqlDialect): Statement[] {
  return splitStatements(text, dialect).map((statement, index, all) => {
    const { start, tokens } = statement;
    const name =
      describeControl(tokens) ?? labelWork(tokens, objectReader(text, statement, dialect));
    const source = text.slice(start, all[index + 1]?.start);
    return { ...name, ...effectsOf(name, tokens, source, dialect), start };
  });
}

/** A prepared statement is a single one, or empty. */
export function describePrepared(text: string, dialect: SqlDialect): Statement {
  const statements = describeSql(text, dialect);
  return statements.length === 1 ? statements[0]! : { ...combine(statements), start: 0 };
}

/** The label of statements that are sent, and answered, together. */
export function combine(statements: readonly Label[]): Label {
  const current = merge(statements);
  if (statements.every(({ formerName }) => formerName === undefined)) return current;
  const former = merge(statements.map((each) => ({ ...each, name: each.formerName ?? each.name })));
  return renamed({ ...current, shape: former.shape }, former.name);
}

function merge(statements: readonly Label[]): Label {
  const work = statements.filter(({ role }) => role !== 'session');
  const distinct = [...new Map(work.map((each) => [each.name + each.shape, each])).values()];
  if (distinct.length <= 1) return distinct[0] ?? statements[0] ?? label('session', 'query');
  const roles = new Set(work.map(({ role }) => role));
  const last = work.at(-1)!.role;
  const endsTransaction = !roles.has('begin') && (last === 'commit' || last === 'rollback');
  const role = roles.has('write') || roles.has('commit') ? 'write' : 'read';
  return {
    name: [...new Set(distinct.map(({ name }) => name))].join('; '),
    shape: shortHash(distinct.map(({ name, shape }) => name + shape).join()),
    role: endsTransaction ? last : role,
    ...(work.some((each) => each.writesOthers) && { writesOthers: true }),
  };
}

export function isFallible({ name, role }: Label): boolean {
  return (role === 'read' || role === 'write' || role === 'commit') && !INFALLIBLE.test(name);
}

/** These have no shape, because their arguments are generated names or unquoted values. */
function describeControl(tokens: readonly string[]): Label | null {
  const [verb = '', second = ''] = tokens;
  const [one, two] = [verb.toUpperCase(), `${verb} ${second}`.toUpperCase()];
  if (
    /^(PREPARE TRANSACTION|(COMMIT|ROLLBACK) PREPARED|XA (START|BEGIN|END|PREPARE|COMMIT|ROLLBACK))$/.test(
      two,
    )
  )
    return label('write', two);
  if (two === 'BEGIN NOT' || two === 'SET STATEMENT') return null;
  if (verb === 'begin' || two === 'START TRANSACTION') return label('begin', 'BEGIN');
  if (verb === 'commit' || verb === 'end') return label('commit', 'COMMIT');
  if (verb === 'rollback' || verb === 'abort')
    return tokens.includes('to')
      ? label('write', 'ROLLBACK TO SAVEPOINT')
      : label('rollback', 'ROLLBACK');
  if (verb === 'savepoint') return label('write', one);
  if (verb === 'release') return label('write', 'RELEASE SAVEPOINT');
  if (verb === 'fetch' || verb === 'move') return label('read', one);
  if (SCHEMA_READS.test(tokens.slice(0, 3).join(' '))) return label('read', one);
  return SESSION_VERBS.test(verb) ? label('session', one) : null;
}

function labelWork(tokens: readonly string[], objectAt: ObjectReader): Label {
  let isRenamed = false;
  const work = describeWork(tokens, (start) => {
    const object = objectAt(start);
    isRenamed ||= object.name !== formerObjectAt(tokens, start).name;
    return object;
  });
  const former = isRenamed ? describeWork(tokens, (start) => formerObjectAt(tokens, start)) : work;
  return renamed({ ...work, shape: shapeOf(tokens) }, former.name);
}

function describeWork(tokens: readonly string[], objectAt: ObjectReader): Label {
  const at = mainVerbIndex(tokens);
  const verb = tokens[at] ?? '';
  const write = WRITE_VERBS.get(verb);
  if (write !== undefined) {
    const { name } = objectAt(verb === 'delete' ? tokens.indexOf('from', at) : at + 1);
    return {
      ...label('write', write, name),
      ...(writesOthers(tokens, at) && { writesOthers: true }),
    };
  }
  if (verb === 'select')
    return {
      ...describeSelect(tokens, at, objectAt),
      ...(callsSeveralFunctions(tokens) && { writesOthers: true }),
    };
  if (verb === 'copy') {
    const { name } = objectAt(at + 1);
    return label(tokens.includes('stdout') && name !== '' ? 'read' : 'write', 'COPY', name);
  }
  if (/^(create|alter|drop|rename|refresh)$/.test(verb)) {
    const index = tokens.slice(0, 10).findIndex((token) => OBJECT_KINDS.test(token));
    const kind = tokens[index] ?? '';
    const name = /^(user|role|)$/.test(kind) ? '' : objectAt(index + 1).name;
    return label('write', verb.toUpperCase(), kind.toUpperCase(), name);
  }
  return label('write', OTHER_VERBS.test(verb) ? verb.toUpperCase() : 'query');
}

/** A statement with common table expressions is named by its write, if it has one. */
function mainVerbIndex(tokens: readonly string[]): number {
  if (tokens[0] === 'declare' || tokens[0] === '(') return tokens.indexOf('select');
  if (tokens[0] === 'set') return tokens.indexOf('for') + 1;
  if (tokens[0] !== 'with') return 0;
  const write = tokens.findIndex((_, index) => beginsNestedWrite(tokens, index));
  return write < 0 ? tokens.indexOf('select') : write;
}

function describeSelect(tokens: readonly string[], at: number, objectAt: ObjectReader): Label {
  const source = findSource(tokens, at, objectAt);
  const role = tokens.includes('into') || callsUnknownFunction(tokens) ? 'write' : 'read';
  if (source === null) {
    const called = tokens.findIndex(
      (token, index) =>
        tokens[index + 1] === '(' && isIdentifier(token) && !SESSION_WORDS.test(token),
    );
    if (called >= 0) return label(role, 'SELECT', `${objectAt(called).name}()`);
    return label(tokens.includes('from') ? role : 'session', 'SELECT');
  }
  // Drivers look up types once for each connection.
  if (source.name === 'pg_type' || tokens.includes('typeinfo_tree'))
    return label('session', 'SELECT FROM pg_type');
  if (source.isCall) return label(role, 'SELECT FROM', `${source.name}()`);
  const lock = / for (?:no )?(?:key )?(update|share)\b/.exec(tokens.join(' '))?.[1];
  return label(
    role,
    'SELECT FROM',
    source.name,
    lock === undefined ? '' : `FOR ${lock.toUpperCase()}`,
  );
}

/** The first table of the query at `start`, or else of a subquery. */
function findSource(
  tokens: readonly string[],
  start: number,
  objectAt: ObjectReader,
): SqlObject | null {
  // For each open parenthesis, whether it holds a query, unlike that of `EXTRACT(day FROM x)`.
  const isQuery: boolean[] = [];
  let nested: SqlObject | null = null;
  for (let at = start; at < tokens.length; at++) {
    if (tokens[at] === '(') isQuery.push(/^(select|with)$/.test(tokens[at + 1] ?? ''));
    else if (tokens[at] === ')') isQuery.pop();
    else if (tokens[at] === 'from' && isQuery.at(-1) !== false && tokens[at - 1] !== 'distinct') {
      const source = objectAt(at + 1);
      if (source.name === '' || source.name === 'dual') continue;
      if (isQuery.length === 0) return source;
      nested ??= source;
    }
  }
  return nested;
}

function shapeOf(tokens: readonly string[]): string {
  const normalised = tokens.map((token, index) => {
    const previous = tokens[index - 1];
    if (previous === 'declare' || (previous === 'of' && tokens[index - 2] === 'current'))
      return '?';
    return isIdentifier(token) ? withoutIds(token) : token;
  });
  return shortHash(collapseLists(normalised));
}

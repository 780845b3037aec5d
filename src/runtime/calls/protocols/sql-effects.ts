// Classifies the effects of an SQL statement on data, locks and its transaction.

import { anyOf } from './names.ts';
import type { Label } from './parser.ts';
import { isIdentifier, type SqlDialect } from './sql-tokens.ts';

/** An absent field means "no, or unknown". */
export interface SqlEffects {
  /** It leaves an open transaction open, and a rollback undoes it. */
  readonly isTransactional?: boolean;
  /** A read-only server refuses it. */
  readonly needsPrimary?: boolean;
  /** It may wait for another transaction's locks. */
  readonly takesLocks?: boolean;
  /** The isolation level that it selects. */
  readonly isolation?: Isolation | undefined;
}

interface Isolation {
  readonly scope: 'session' | 'transaction';
  readonly isSerializable: boolean;
}

/** Keywords and types that a parenthesis may follow. */
const KEYWORDS = anyOf(`select from join lateral on using where having by and or xor not in exists
  any all some as materialized distinct case when then else between i?like regexp union intersect
  except values row array over filter group sets rollup cube partition limit offset index key match
  against interval zone binary (var)?char varying decimal numeric sql_calc_found_rows`);
/** Built-in functions that change nothing. */
const PURE_FUNCTIONS = anyOf(`count sum avg min max every (bool|bit)_(and|or) (dense_)?rank lag lead
  row_number (first|last|any)_value string_(agg|to_array) group_concat coalesce nullif if(null)?
  isnull greatest least cast convert(_tz)? abs ceil(ing)? floor round trunc mod pow(er)? sqrt
  rand(om)? lower upper (char_|octet_)?length concat(_ws)? substr(ing)?(_index)? [lrb]?trim [lr]pad
  left right replace position strpos locate instr field find_in_set split_part format(_type)? md5
  (un)?hex (en|de)code quote_ident regexp_\\w+ now age extract date time year month week day hour
  minute second dayof(week|month|year) date_(add|sub|format|part|trunc) (date|time|timestamp)diff
  (unix_|utc_|clock_)?timestamp from_unixtime timezone make_interval (jsonb?|array|ts|pg_get)_\\w+
  to_(char|date|timestamp|number|jsonb?|tsvector|regclass) (plain|phrase|websearch_)?to_tsquery
  row_to_json setweight cardinality unnest generate_series version database schema user
  current_(schemas?|database|setting|user|date|timestamp) (col|obj)_description pg_\\w+_is_visible
  pg_\\w+_size pg_size_pretty found_rows row_count last_insert_id currval lastval
  bin_to_uuid uuid_to_bin is_uuid`);
/** These follow the tables that a write names. */
const ENDS_TARGETS = /^(\(|set|where|using|values?|select|returning|order)$/;
/** Further keywords and built-in functions of writes. None of them changes a table. */
const IN_WRITES = anyOf(`set value conflict insert returning nextval gen_random_uuid uuid\\w*`);
/** Built-in functions that derive the key of a lock. */
const LOCK_KEYS = anyOf('hashtext(extended)? crc32 sha[12]?');
const SURVIVES_ROLLBACK = anyOf(`pg_(try_)?advisory_(un)?lock\\w* setval dblink\\w* get_lock
  release_lock release_all_locks outfile dumpfile`);
const ENDS_TRANSACTION = /^(BEGIN|COMMIT|ROLLBACK(?! TO)|PREPARE TRANSACTION)/;
/** Most other statements commit implicitly, and a procedure may commit. */
const TRANSACTIONAL_IN_MYSQL =
  /^(SELECT|INSERT|REPLACE|UPDATE|DELETE|SHOW|DESC|SAVEPOINT|RELEASE|ROLLBACK TO)/;
const CHANGES_DATA =
  /^(INSERT|REPLACE|MERGE|UPDATE|DELETE|TRUNCATE|CREATE|ALTER|DROP|RENAME|REFRESH|GRANT|REVOKE)/;
const LOCK_FREE_WRITES = /^(NOTIFY|SELECT (pg_notify|pg_try_\w+|(pg_)?sleep|get_lock)\()/;

/** Whether the statement calls a function that may write, as any user-defined one may. */
export function callsUnknownFunction(tokens: readonly string[]): boolean {
  return tokens.some((_, index) => isUnknownCall(tokens, index));
}

function isUnknownCall(tokens: readonly string[], index: number): boolean {
  const token = tokens[index]!;
  if (tokens[index + 1] !== '(' || !isIdentifier(token)) return false;
  if (tokens[index - 1] === '.' && !/^"?pg_catalog$/.test(tokens[index - 2] ?? '')) return true;
  const isAliasOrType = /^(as|with|recursive|[:)])$/.test(tokens[index - 1] ?? '');
  return !isAliasOrType && !KEYWORDS.test(token) && !PURE_FUNCTIONS.test(token);
}

/** Whether a write of a `WITH` statement begins at this token. */
export function beginsNestedWrite(tokens: readonly string[], at: number): boolean {
  return /^(insert|update|delete|merge)$/.test(tokens[at]!) && /^[()]$/.test(tokens[at - 1] ?? '');
}

/**
 * Whether the write whose verb is at `at` may change more than its first table: by another write in
 * its `WITH`, as one of MySQL's multiple-table statements, or in a function.
 */
export function writesOthers(tokens: readonly string[], at: number): boolean {
  if (tokens.some((_, index) => index > at && beginsNestedWrite(tokens, index))) return true;
  const rest = tokens.slice(at);
  const end = rest.findIndex((token) => ENDS_TARGETS.test(token));
  const targets = end < 0 ? rest : rest.slice(0, end);
  if (targets.some((token) => /^(,|(straight_)?join)$/.test(token))) return true;
  // Without the targets, a table and its column list do not look like a call.
  const others = [...tokens.slice(0, at), ',', ...rest.slice(targets.length)];
  return callsUnknownFunction(others.map((token) => (IN_WRITES.test(token) ? ',' : token)));
}

/** Whether a query calls several functions that may write. Its name shows at most one, such as a lock. */
export function callsSeveralFunctions(tokens: readonly string[]): boolean {
  const called = tokens.filter((token, at) => isUnknownCall(tokens, at) && !LOCK_KEYS.test(token));
  return new Set(called).size > 1;
}

export function effectsOf(
  { name, role }: Label,
  tokens: readonly string[],
  text: string,
  { isMysql }: SqlDialect,
): SqlEffects {
  const staysOpen = isMysql ? TRANSACTIONAL_IN_MYSQL.test(name) : !ENDS_TRANSACTION.test(name);
  const locksRows =
    / FOR (UPDATE|SHARE)$/.test(name) || tokens.join(' ').includes(' lock in share');
  const changesData = CHANGES_DATA.test(name) || (tokens[0] === 'copy' && !tokens.includes('to'));
  return {
    isTransactional: staysOpen && !tokens.some((token) => SURVIVES_ROLLBACK.test(token)),
    needsPrimary: isMysql
      ? changesData && tokens[1] !== 'temporary'
      : changesData || locksRows || /^SELECT (next|set)val\(/.test(name),
    takesLocks: locksRows || (role === 'write' && !LOCK_FREE_WRITES.test(name)),
    isolation: role === 'begin' || role === 'session' ? isolationOf(tokens, text) : undefined,
  };
}

function isolationOf(tokens: readonly string[], text: string): Isolation | undefined {
  const words = tokens.join(' ');
  // The level may be a string, which the tokens omit.
  const isSerializable = /\bserializable\b/i.test(text);
  if (
    /^(reset|discard) all|^(re)?set (session )?(default_|characteristics ).*isolation/.test(words)
  )
    return { scope: 'session', isSerializable };
  return /^(begin|start|set) .*\b(isolation level|transaction_isolation)/.test(words)
    ? { scope: 'transaction', isSerializable }
    : undefined;
}

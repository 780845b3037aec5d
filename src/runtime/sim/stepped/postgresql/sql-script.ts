// Splits an SQL script into statements, as psql does. psql itself is not used, because its
// meta-commands would reach the host's shell and network.

import { unsupported } from './settings.ts';

export interface Statement {
  readonly sql: string;
  /** The rows that follow `COPY … FROM stdin`. */
  readonly rows?: string;
}

const TOKEN = new RegExp(
  [
    /--.*|\/\*|\\.*/,
    /[eE]'(?:[^'\\]|\\[\s\S]|'')*'|'[^']*'|"[^"]*"/,
    /(\$(?:[A-Za-z_]\w*)?\$)[\s\S]*?\1/,
    /\w[\w$]*|\s+|\S/,
  ]
    .map((part) => part.source)
    .join('|'),
  'y',
);
const ROUTINE = /^\s*create\s+(or\s+replace\s+)?(function|procedure)\b/i;
const COPY_IN = /^\s*copy\b.*\bfrom\s+stdin\b/is;
/** Meta-commands without an effect here. pg_dump writes the first two. */
const IGNORED = /^\\(restrict|unrestrict|echo|set ON_ERROR_STOP (on|1))\b/;

export const quoteName = (name: string): string => `"${name.replaceAll('"', '""')}"`;

/** `file` is for errors. */
export function splitScript(script: string, file: string): Statement[] {
  const statements: Statement[] = [];
  let sql = '';
  // Open parentheses, and blocks of a BEGIN ATOMIC body.
  let depth = 0;
  for (let at = 0; at < script.length;) {
    TOKEN.lastIndex = at;
    const token = TOKEN.exec(script)?.[0] ?? script.slice(at);
    at = token === '/*' ? endOfComment(script, at, file) : at + token.length;
    if (token === '/*' || token.startsWith('--') || IGNORED.test(token)) {
      sql += ' ';
    } else if (token.startsWith('\\')) {
      throw unsupported(`the psql command ${token.split(/\s/)[0]} in ${file}`);
    } else if (token !== ';' || depth > 0) {
      depth += nestingOf(token, sql);
      sql += token;
    } else {
      const copy =
        COPY_IN.test(sql) && /.*\r?\n([\s\S]*?)(^\\\.$|(?![\s\S]))/my.exec(script.slice(at));
      statements.push({ sql: sql.trim(), ...(copy && { rows: copy[1] ?? '' }) });
      if (copy) at += copy[0].length;
      sql = '';
    }
  }
  return [...statements, { sql: sql.trim() }].filter((statement) => statement.sql !== '');
}

function nestingOf(token: string, before: string): number {
  if (token === '(' || (/^(begin|case)$/i.test(token) && ROUTINE.test(before))) return 1;
  return token === ')' || (/^end$/i.test(token) && ROUTINE.test(before)) ? -1 : 0;
}

function endOfComment(script: string, start: number, file: string): number {
  let depth = 0;
  for (const mark of script.slice(start).matchAll(/\/\*|\*\//g)) {
    depth += mark[0] === '/*' ? 1 : -1;
    if (depth === 0) return start + mark.index + 2;
  }
  throw unsupported(`the unterminated comment in ${file}`);
}

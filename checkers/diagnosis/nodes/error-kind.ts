// Reduces a node's error to the part that is the same in each occurrence. Users list the result in
// known entries, so a change here invalidates their entries.

import { clip, sanitize } from '../../../src/base/text.ts';
import { KIND_LENGTH_MAX, withoutValues } from '../../panic.ts';

const JSON_MESSAGE = /"@?(?:msg|message|err|error|reason|text)": ?"((?:[^"\\]|\\.)+)/g;
const LOGFMT_MESSAGE = /\b(msg|message|err|error|reason)="((?:[^"\\]|\\.)*)"/g;
/** The process and role in a Redis line, and the header of a glog line. */
const LOG_HEADER = /^(\d+:[A-Z] .{24} [#*] |[EF]\d{4,8} [\d:. ]+ \S+:\d+\] )/;
const CREDENTIALS = /(?<=:\/\/)[^\s/@]+@/g;
const DIRECTORIES = /(?<![\w.@:/-])(file:\/\/|\.{1,2})?\/([\w.@:+~%=-]+\/)+/g;
const QUOTED_FILE = /"([\w-]+\.[a-z]{1,5})"/g;
const DURATION = /\b\d[\d.]*[µμ]s\b/g;
const HEX = /\b[a-f]{8,}\b/gi;
/** A number that identifies the error. */
const ERROR_CODE = /(\b(?:errno|error code|os error|SQLSTATE)[ :=]+-?\d\w{0,4}\b)/i;

/** Replace secrets first: afterwards they can no longer be found. `names` are those of nodes. */
export function errorKind(error: string, names: readonly string[]): string {
  const message = messageOf(error)
    .replace(CREDENTIALS, '')
    .replace(DIRECTORIES, '')
    .replace(QUOTED_FILE, '$1')
    .replace(DURATION, '0')
    .replace(HEX, '0');
  const parts = withoutNames(message, names)
    .split(ERROR_CODE)
    .map((part, index) => (index % 2 === 0 ? withoutValues(part) : part));
  const kind = sanitize(parts.join('').trim());
  // Wrapped errors differ only at their ends.
  return kind.length <= KIND_LENGTH_MAX ? kind : `${clip(kind, KIND_LENGTH_MAX)}${hashOf(kind)}`;
}

/** The message and the error of a structured log line. */
export function messageOf(line: string): string {
  const fields = line.startsWith('{') ? [...line.matchAll(JSON_MESSAGE)] : [];
  const text = fields.length > 0 ? fields.map(([, value]) => value).join(': ') : line;
  return text.replace(LOG_HEADER, '').replace(LOGFMT_MESSAGE, '$1=$2').replaceAll('\\"', '"');
}

/** Keeps the names of source files, such as `store.go:12` on a node that is called `store`. */
function withoutNames(text: string, names: readonly string[]): string {
  if (names.length === 0) return text;
  const patterns = names
    .toSorted((a, b) => b.length - a.length)
    .map((name) => name.replace(/\W/g, '\\$&'));
  const name = `(?<![a-zA-Z\\d])(${patterns.join('|')})(?![a-zA-Z\\d]|[\\w-]*\\.[a-z]{1,5}:\\d)`;
  return text.replace(new RegExp(name, 'g'), '0');
}

/** FNV-1a. */
function hashOf(text: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}

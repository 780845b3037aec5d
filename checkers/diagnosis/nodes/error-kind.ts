// Reduces a node's error to the part that is the same in each occurrence. Users list the result in
// known entries, so a change here invalidates their entries.

import { clip, sanitize } from '../../../src/base/text.ts';
import { KIND_LENGTH_MAX, withoutValues } from '../../panic.ts';

const SOURCE_LINE =
  /(?<=\w\.(?:go|rs|[ch]|cc|[ch]pp|java|kt|scala|clj|py|rb|[cm]?[jt]s|erl|exs?|cs|zig|php|lua))(:\d+)+/g;
const PORT = /(?<=\w\.[a-z]{1,5}):[1-9]\d*/g;
/** Its last part may differ between nodes, unlike the name of a file. */
const NAMED_DIRECTORY = /(?<=(?:directory|dir|folder|drive)[:=]? ?["'`]?)\/[\w./@+~%=-]+/gi;
/** Unlike other quoted words, it is not a value: `file "global/pg_control"`, `open() "/run/pid"`. */
const NAMED_FILE = /(?<=(?:\bfile|(?<!dir)\(\)) )"([^"\s]+)"/g;
/** A secret that Ordeal does not know. */
const SECRET_VALUE =
  /(?<=(?:password|passwd|pwd|secret|token|api_?key)(?:=|": ?(?="))|(?:password|passwd|secret|api_?key): |authorization: \w{1,9} )("[^"]*"|\S+)/gi;
/** From the first to the last byte that is not text. */
const BINARY = /(?<!\S)\S*[^\P{Cc}\t](.*[^\P{Cc}\t])?\S*/su;
const CREDENTIALS = /(?<=:\/\/)[^\s/@]+@/g;
const DIRECTORIES = /(?<![\w.@:/-])(file:\/\/|\.{1,2})?\/([\w.@:+~%=-]+\/)+/g;
const QUOTED_FILE = /"([\w-]+\.[a-z]{1,5})"/g;
const DURATION = /\b\d[\d.]*[µμ]s\b/g;
const HEX = /\b[a-f]{8,}\b/gi;
/** A number that identifies the error. */
const ERROR_CODE = /(\b(?:errno|error code|os error|SQLSTATE)[ :=]+-?\d\w{0,4}\b)/i;

/** Replace secrets first: afterwards they can no longer be found. `names` are those of nodes. */
export function errorKind(message: string, names: readonly string[]): string {
  // `withoutVariables` keeps a source position, which protects the file's name.
  const stable = message
    .replaceAll('\ufffd', '\0')
    .replace(BINARY, '…')
    .replace(SECRET_VALUE, '…')
    .replace(NAMED_DIRECTORY, '…')
    .replace(NAMED_FILE, '$1')
    .replace(SOURCE_LINE, ':0')
    .replace(PORT, '');
  return withoutVariables(stable, names).replace(/(?<=\.[a-z]{1,5}):0/g, '');
}

/** Former ids use this too, so add new rules to `errorKind`. */
export function withoutVariables(text: string, names: readonly string[]): string {
  const message = text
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

// In which format a file is, told from its beginning.

import { isUtf8 } from 'node:buffer';
import { InputError } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import { isObject } from '../op-shape.ts';
import { badInput, shortened } from '../place.ts';
import { isCobra } from './cobra.ts';
import { isDbcop } from './dbcop.ts';
import { FORMATS, type FormatName } from './formats.ts';
import { isJepsenBinary } from './jepsen-binary.ts';

/**
 * The format of a file that begins with `head`, uncompressed. A file of no bytes is an empty
 * history of Ordeal's own. Throws `InputError` when it is none of the formats.
 */
export function recognise(head: Buffer, file: string): FormatName {
  if (isJepsenBinary(head)) return 'jepsen-binary';
  if (isCobra(head)) return 'cobra';
  const text = withoutComments(head);
  // An event may start with an extra field that has the name of dbcop's first field.
  if (isDbcop(head) && !/^\{.*"f"\s*:/.test(text)) return 'dbcop';
  if (text === '') return head.length === 0 ? 'ordeal' : 'jepsen-edn';
  if (/^[[(]?\s*(?:\{\s*"|\{\s*\}|\]|$)/.test(text)) return recogniseJson(text);
  if (/^[[(]?\s*(?:\{\s*[:;#}]|#|\))/.test(text)) return recogniseEdn(text);
  if (/^\[\s*\[[^\],]*,\s*"(?:invoke|ok|fail|info)"/.test(text)) return 'jepsen-json';
  if (/^[[(]?\s*\[\s*[^\s,]+[\s,]+:(?:invoke|ok|fail|info)\b/.test(text)) return 'jepsen-edn';
  if (/^\S+\s+:(?:invoke|ok|fail|info)\s/.test(text)) return 'jepsen-txt';
  if (/^[rw]\(-?\d+, *-?\d+, *\d+,/.test(text)) return 'plume';
  if (/^(?:(?:-+|=+)\s+)*[rw][ \t]+-?\d+[ \t]+-?\d+\s/.test(`${text}\n`)) return 'awdit';
  if (/\bjepsen\.util\b/.test(text)) return 'jepsen-log';
  // The setup of a test can fill the whole head before the first operation is logged.
  if (/\b(?:INFO|WARN)\b.{0,200}\sjepsen\.[a-z]/.test(text)) return 'jepsen-log';
  // The last character may have been cut, so only what comes before the last line feed must be
  // text.
  const end = head.lastIndexOf(0x0a);
  if (!isUtf8(head.subarray(0, end < 0 ? head.length : end))) {
    throw badInput({ file, line: 1 }, 'not UTF-8 text');
  }
  const first = text.split('\n', 1)[0] ?? '';
  throw new InputError({
    message: `${file}:1: unknown history format: ${shortened(first)}`,
    hint: `supported formats: ${Object.keys(FORMATS).join(', ')}`,
  });
}

/**
 * Whether the operations in `head` are the items of one list. A file may also begin with an
 * operation that is a vector: [0 :invoke :read nil].
 */
export function beginsWithList(head: Buffer): boolean {
  return !/^\[\s*[^\s,;[({#\])]/.test(withoutComments(head));
}

/** What a text begins with. Of the blanks and comments before it, only EDN has both. */
function withoutComments(head: Buffer): string {
  return head.toString('utf8').replace(/^(?:\s|;[^\n]*\n)+/, '');
}

function recogniseJson(text: string): FormatName {
  if (text.startsWith('[')) return 'jepsen-json';
  const first = text.split('\n', 1)[0] as string;
  const has = fieldTest(first);
  if (has('call') && (has('client') || has('return'))) return 'operations';
  // Jepsen's own lines have these fields too, but in another order; read as such they mean the
  // same.
  return /^\{\s*"index"\s*:\s*[0-9]+\s*,\s*"time"/.test(first) ? 'ordeal' : 'jepsen-json';
}

function recogniseEdn(text: string): FormatName {
  return /^[^}]*:f\s+:(?:get|put|append)\s*,?\s*:key\s/.test(text) ? 'porcupine-kv' : 'jepsen-edn';
}

/**
 * Tells whether the object in `line` has a field; of a line that is no JSON, whether it seems to.
 */
function fieldTest(line: string): (name: string) => boolean {
  try {
    const json = JSON.parse(line) as Json;
    return (name) => isObject(json) && Object.hasOwn(json, name);
  } catch {
    return (name) => line.includes(`"${name}"`);
  }
}

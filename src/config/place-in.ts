// Where in a user's own files something is, as their editor opens it: `ordeal.config.ts:12:3`.

import { readFileSync } from 'node:fs';
import { dirname, relative, sep } from 'node:path';
import { InputError, messageOf } from '../base/errors.ts';
import { placesOf } from '../base/stack.ts';

/** A file of the user's, and what is in it. */
export interface FoundFile {
  /** Absolute. */
  readonly path: string;
  readonly text: string;
}

/**
 * The first place of an error's stack, or of its message, in a file of the project that a config
 * file belongs to; null where there is none: it was thrown by a package, and so by what happened.
 */
export function placeIn(config: string, error: unknown): string | null {
  const [place] = placesOf(error);
  if (place === undefined) return null;
  const { path, line } = place;
  const isForeign = path.includes(`${sep}node_modules${sep}`);
  if (isForeign || !path.startsWith(`${dirname(config)}${sep}`)) return null;
  return `${shownFile(path)}:${line}`;
}

/** The line of a config file in which a field is first written; only the file where it is not. */
export function placeOfField(config: string, text: string, field: string): string {
  const word = new RegExp(`\\b${field.replaceAll(/[^\w-]/g, '\\$&')}\\b`);
  const line = text.split('\n').findIndex((each) => word.test(each));
  return line < 0 ? shownFile(config) : `${shownFile(config)}:${line + 1}`;
}

export function shownFile(path: string): string {
  const below = relative(process.cwd(), path);
  return below.startsWith('..') ? path : below;
}

/** Throws an `InputError`. */
export function readConfigText(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (cause) {
    const hint = 'name the file that defines your systems, or leave --config out';
    throw new InputError({ message: `${path} cannot be read: ${messageOf(cause)}`, hint, cause });
  }
}

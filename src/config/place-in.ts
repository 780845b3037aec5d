// Where in a user's own files something is, as their editor opens it: `ordeal.config.ts:12:3`.

import { dirname, relative, sep } from 'node:path';
import { InputError, messageOf } from '../base/errors.ts';
import { RefusedInputError } from '../base/input/limits.ts';
import { readText } from '../base/input/read-file.ts';
import { type Place, placesOf } from '../base/stack.ts';
import { configLimit } from './find-config.ts';

/** A file of the user's, and what is in it. */
export interface FoundFile {
  /** Absolute. */
  readonly path: string;
  readonly text: string;
  /** The `projectDirectory` of a YAML config, as an absolute path. */
  readonly folder?: string;
}

/** The directory that has the config's `.env`, and to which its paths are relative. */
export function folderOf({ path, folder }: FoundFile): string {
  return folder ?? dirname(path);
}

/**
 * The first place of an error's stack, or of its message, in a file of the project that a config
 * file belongs to; null where there is none: it was thrown by a package, and so by what happened.
 */
export function placeIn(config: string, error: unknown): string | null {
  const [place] = placesOf(error);
  return place === undefined ? null : inProject(config, place);
}

/** Like `placeIn`, but also if the project's code called a package, or Ordeal, that threw. */
export function firstPlaceIn(config: string, error: unknown): string | null {
  const places = placesOf(error).map((place) => inProject(config, place));
  return places.find((place) => place !== null) ?? null;
}

function inProject(config: string, { path, line }: Place): string | null {
  const isForeign = path.includes(`${sep}node_modules${sep}`);
  if (isForeign || !path.startsWith(`${dirname(config)}${sep}`)) return null;
  return `${shownFile(path)}:${line}`;
}

/** The line of a config file in which a field is first written; only the file where it is not. */
export function placeOfField(config: string, text: string, field: string): string {
  return placeOfPath({ path: config, text }, [field]);
}

/**
 * The line of a nested field, found by text search: each word is looked for after the previous
 * one, and failing that from the top. Words that are not in the file, and list positions, are
 * skipped.
 */
export function placeOfPath({ path, text }: FoundFile, words: readonly string[]): string {
  let offset = -1;
  for (const [index, word] of words.entries()) {
    if (index > 0 && /^\d+$/.test(word)) continue;
    const escaped = word.replaceAll(/[^\w-]/g, '\\$&');
    // A name such as `.hidden` has no word boundary before it.
    const [start, end] = [/^\w/, /\w$/].map((edge) => (edge.test(word) ? '\\b' : ''));
    const found = [...text.matchAll(new RegExp(`${start}${escaped}${end}`, 'g'))];
    offset = (found.find((match) => match.index > offset) ?? found[0])?.index ?? offset;
  }
  if (offset < 0) return shownFile(path);
  return `${shownFile(path)}:${text.slice(0, offset).split('\n').length}`;
}

export function shownFile(path: string): string {
  const below = relative(process.cwd(), path);
  return below.startsWith('..') ? path : below;
}

/** Throws an `InputError`. */
export function readConfigText(path: string): string {
  try {
    return readText(path, configLimit(path));
  } catch (cause) {
    if (cause instanceof RefusedInputError) throw cause;
    const hint = 'pass the file that defines your systems, or omit --config';
    throw new InputError({ message: messageOf(cause), hint, cause });
  }
}

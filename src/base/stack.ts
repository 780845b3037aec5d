// Stack traces in terms of the sources, and of the user's own files. Source maps are read only once
// there is a stack to show, so that they cost nothing before.

import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot } from './package-root.ts';
import { runsFromSources } from './worker-thread.ts';

/** Where code of ours is. */
const OURS = fileURLToPath(new URL(runsFromSources ? '../..' : '.', import.meta.url));

/** A place in a file, as an editor opens it. */
export interface Place {
  /** Absolute. */
  readonly path: string;
  /** `12:3`, or only the line where that is all that is known. */
  readonly line: string;
}

/** The places that an error's message and stack name, in their order. */
export function placesOf(error: unknown): readonly Place[] {
  return error instanceof Error ? placesIn(`${error.message}\n${error.stack ?? ''}`) : [];
}

function placesIn(text: string): readonly Place[] {
  const places = text.matchAll(
    /(?<![^\s(])(file:\/\/\/[^\s()]+?|\/[^\s()]+?|[A-Z]:\\[^\s()]+?):(\d+(?::\d+)?)(?=$|[\s)])/gm,
  );
  return [...places].map(([, file = '', line = '']) => ({
    path: file.startsWith('file:') ? fileURLToPath(file) : file,
    line,
  }));
}

/** The place in a node program of the user's own at which it failed; null where none is known. */
export function placeInProgram(error: unknown): string | null {
  const place = placesOf(error).find(({ path }) => !path.startsWith(OURS));
  return place === undefined ? null : `${place.path}:${place.line}`;
}

/** Where an error was thrown, if that is in the user's code: not in Ordeal, Node.js or a package. */
export function placeInUserCode(error: unknown): string | null {
  if (!(error instanceof Error)) return null;
  const frames = (error.stack ?? '').split('\n').filter((line) => /^\s+at /.test(line));
  const [place] = placesIn(frames.join('\n'));
  if (place === undefined || place.path.startsWith(OURS)) return null;
  return place.path.includes(`${sep}node_modules${sep}`) ? null : `${place.path}:${place.line}`;
}

/** The lines below the message, each with its place in the sources where that is known. */
export function stackOf(error: unknown): readonly string[] {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const maps = new Map<string, SourceMap | null>();
  return stack
    .split('\n')
    .filter((line) => /^\s+at /.test(line))
    .map((line) => inSources(line.trim(), maps));
}

function inSources(line: string, maps: Map<string, SourceMap | null>): string {
  const [place, url = '', row, column] = /(file:\/\/[^\s)]+?):(\d+):(\d+)/.exec(line) ?? [];
  if (place === undefined) return line;
  const path = fileURLToPath(url);
  const map = maps.get(path) ?? readMap(path);
  maps.set(path, map);
  const entry = map?.findEntry(Number(row) - 1, Number(column) - 1);
  if (entry === undefined || !('originalSource' in entry)) return line;
  const source = relative(packageRoot(), join(dirname(path), entry.originalSource));
  return line.replace(place, `${source}:${entry.originalLine + 1}:${entry.originalColumn + 1}`);
}

/** Null where there is none, or none that can be read. */
function readMap(path: string): SourceMap | null {
  if (!existsSync(`${path}.map`)) return null;
  try {
    return new SourceMap(JSON.parse(readFileSync(`${path}.map`, 'utf8')));
  } catch {
    return null;
  }
}

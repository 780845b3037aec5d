// Maps positions in running scripts to the lines of their sources.

import { fileURLToPath, pathToFileURL } from 'node:url';
import { AnyMap, originalPositionFor, type TraceMap } from '@jridgewell/trace-mapping';
import { LIMITS } from '../../../../base/input/limits.ts';
import { readBytes } from '../../../../base/input/read-file.ts';
import type { SourceLine } from '../../../observation/program-calls.ts';
import { originalOf } from '../moved-files.ts';
import type { NodeCommand } from '../types.ts';
import type { Frame } from './types.ts';

/** webpack names its sources `webpack://PACKAGE/PATH`, relative to the package. */
const WEBPACK_PREFIX = /^webpack:\/\/[^/]*\//;

export class SourceMaps {
  readonly #maps = new Map<string, TraceMap>();
  readonly #directory: URL;
  readonly #moved: NodeCommand['moved'];

  constructor({ cwd, moved }: Pick<NodeCommand, 'cwd' | 'moved'>) {
    this.#directory = pathToFileURL(`${cwd}/`);
    this.#moved = moved;
  }

  add(script: string, link: string): void {
    try {
      const isInline = link.startsWith('data:');
      const original = pathToFileURL(this.#fileAt(urlOf(script)));
      const url = isInline ? original : new URL(link, original);
      const json = isInline
        ? Buffer.from(link.split(',')[1] ?? '', 'base64')
        : readBytes(fileURLToPath(url), LIMITS.program);
      this.#maps.set(script, new AnyMap(String(json), url.href));
    } catch {
      // Like Node.js, use the script's own lines if its map is missing or malformed.
    }
  }

  /** Null for code that has no source file, such as a compiler's helpers. */
  lineOf([script, line, column]: Frame): SourceLine | null {
    const map = this.#maps.get(script);
    try {
      if (map === undefined) return { file: this.#fileAt(urlOf(script)), line };
      const original = originalPositionFor(map, { line, column: column - 1 });
      if (original.source === null) return null;
      const url = new URL(original.source.replace(WEBPACK_PREFIX, ''), this.#directory);
      return { file: this.#fileAt(url), line: original.line };
    } catch {
      return null;
    }
  }

  #fileAt(url: URL): string {
    return originalOf(fileURLToPath(url), this.#moved);
  }
}

function urlOf(script: string): URL {
  return script.startsWith('file:') ? new URL(script) : pathToFileURL(script);
}

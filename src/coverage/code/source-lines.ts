// Turns V8's counts for ranges of a script into counts for the lines of its original sources.

import { createHash } from 'node:crypto';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { AnyMap, eachMapping } from '@jridgewell/trace-mapping';
import type { CountedScript } from '../../base/block-counter.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readBytes } from '../../base/input/read-file.ts';
import type { FileCounts } from './line-counts.ts';

/** A word or literal in a script, and its line in the original source. */
type Token = readonly [offset: number, line: number];

interface Source {
  readonly path: string;
  readonly sha256: string;
  readonly tokens: readonly Token[];
}

const TOKEN_START = /[\w$'"`]/;
const COMMENT_OR_WORD = /^[ \t]*\/\*[\s\S]*?\*\/|\/\*.*?\*\/|(?<!\S)\/\/.*|^#!.*|([\w$]+)/gm;
const MAP_LINK = /^\/\/# sourceMappingURL=(\S+)/gm;

export class SourceLines {
  readonly #includes: (path: string) => boolean;
  readonly #scripts = new Map<string, { text: string; sources: readonly Source[] }>();

  constructor(includes: (path: string) => boolean) {
    this.#includes = includes;
  }

  /** The count of a line is the highest count of its tokens. */
  count(script: CountedScript): readonly FileCounts[] {
    const sources = this.#sourcesOf(script);
    if (sources.length === 0) return [];
    const counts = new Uint32Array(script.text.length);
    for (const range of script.ranges) counts.fill(range.count, range.startOffset, range.endOffset);
    return sources.map(({ path, sha256, tokens }) => {
      const lines: Record<number, number> = {};
      for (const [offset, line] of tokens) {
        lines[line] = Math.max(lines[line] ?? 0, counts[offset] ?? 0);
      }
      return { path, sha256, lines };
    });
  }

  #sourcesOf({ url: name, text }: CountedScript): readonly Source[] {
    const known = this.#scripts.get(name);
    if (known?.text === text) return known.sources;
    const url = name.startsWith('file:') ? name : pathToFileURL(name).href;
    const sources = this.#mappedSources(url, text) ?? this.#plainSources(url, text);
    this.#scripts.set(name, { text, sources });
    return sources;
  }

  /** Null without a usable source map. */
  #mappedSources(url: string, text: string): readonly Source[] | null {
    const link = [...text.matchAll(MAP_LINK)].at(-1)?.[1];
    if (link === undefined) return null;
    try {
      const isInline = link.startsWith('data:');
      const mapUrl = isInline ? new URL(url) : new URL(link, url);
      const json = isInline
        ? Buffer.from(link.split(',')[1] ?? '', 'base64')
        : readBytes(fileURLToPath(mapUrl), LIMITS.program);
      const map = new AnyMap(String(json), mapUrl.href);
      const sources = new Map(map.resolvedSources.map((source) => [source, this.#open(source)]));
      const found = [...sources.values()].flatMap((source) => source ?? []);
      if (found.length === 0) return null;
      const starts = lineStarts(text);
      eachMapping(map, ({ source, originalLine, generatedLine, generatedColumn }) => {
        const offset = (starts[generatedLine - 1] ?? text.length) + generatedColumn;
        if (source === null || !TOKEN_START.test(text.charAt(offset))) return;
        sources.get(source)?.tokens.push([offset, originalLine]);
      });
      return found.filter(({ tokens }) => tokens.length > 0);
    } catch {
      // Like Node.js, use the script's own lines if its map is missing or malformed.
      return null;
    }
  }

  /** Also for TypeScript that Node.js runs itself, because type stripping keeps all positions. */
  #plainSources(url: string, text: string): readonly Source[] {
    const source = this.#open(url);
    if (source === null) return [];
    const starts = lineStarts(text);
    let line = 0;
    for (const { 1: word, index } of text.matchAll(COMMENT_OR_WORD)) {
      while ((starts[line] ?? text.length) <= index) line++;
      if (word !== undefined) source.tokens.push([index, line]);
    }
    return [source];
  }

  /** Null if the file is excluded, or is not on this machine. */
  #open(url: string): (Source & { readonly tokens: Token[] }) | null {
    if (!url.startsWith('file:///')) return null;
    const path = fileURLToPath(url);
    const sha256 = this.#includes(path) ? hashOfSource(path) : null;
    return sha256 === null ? null : { path, sha256, tokens: [] };
  }
}

/** Null if the file cannot be read. */
export function hashOfSource(path: string): string | null {
  try {
    return createHash('sha256').update(readBytes(path, LIMITS.program)).digest('hex');
  } catch {
    return null;
  }
}

function lineStarts(text: string): readonly number[] {
  return [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)];
}

// Parses YAML within limits. The parser needs hundreds of bytes for each token and recurses for
// each level, so the size of a file bounds neither its memory nor its stack.

import { Composer, CST, type Document, Lexer, LineCounter, Parser } from 'yaml';
import { assert, InputError } from '../base/errors.ts';
import { heapLimitBytes, overHeap } from '../base/input/heap-limit.ts';
import { createMeter, LIMITS, type Limit, overLimit } from '../base/input/limits.ts';
import { linkNodes, type PlaceAt } from './link-nodes.ts';

/**
 * The parser's measured heap use, rounded up: at most 660 bytes for a token with its spaces, 90 for a
 * comment or line break, 32 for each character in double quotes, and 240 for each line of another
 * scalar. `base` is for Ordeal.
 */
const HEAP_BYTES = { base: 32 * 2 ** 20, token: 700, layout: 100, character: 32, line: 240 };
/** Such a file fits in any heap in which Ordeal can run. */
const SMALL_FILE_LENGTH = 20_000;

export interface ParsedYaml {
  readonly document: Document;
  readonly placeAt: PlaceAt;
  /** The number of keys and values, with aliases expanded. */
  readonly valueCount: number;
}

/** Throws an `InputError`. `tokens` also limits the number of values after alias expansion. */
export function parseYaml(path: string, text: string, tokens: Limit): ParsedYaml {
  // YAML allows a lone carriage return as a line break; the parser does not.
  const source = text.replaceAll(/\r(?!\n)/g, '\n');
  if (source.length > Math.min(tokens.max, SMALL_FILE_LENGTH)) checkSize(path, source, tokens);
  const lines = new LineCounter();
  const placeAt: PlaceAt = (offset) => {
    const { line, col } = lines.linePos(offset);
    return `${path}:${Math.max(1, line)}:${Math.max(1, col)}`;
  };
  const invalid = (offset: number, reason: string): InputError =>
    new InputError({
      message: `${placeAt(offset)}: invalid YAML: ${reason}`,
      hint: syntaxHint(source),
    });
  const [document, second] = compose(syntaxTrees(source, lines, placeAt), source.length);
  assert(document !== undefined, 'even an empty text has a document');
  const [error] = document.errors;
  if (error !== undefined) throw invalid(error.pos[0], error.message);
  if (second !== undefined) throw invalid(second.range[0], 'the file has multiple documents');
  return { document, placeAt, valueCount: linkNodes(document, placeAt, tokens) };
}

/** Counts the tokens and estimates their memory, in a tenth of the time of parsing. */
function checkSize(path: string, source: string, limit: Limit): void {
  const meter = createMeter(limit);
  let bytes = HEAP_BYTES.base;
  for (const token of new Lexer().lex(source)) {
    bytes += textBytes(token);
    if (token === CST.SCALAR || token.startsWith(' ')) continue;
    meter(1, path);
    bytes += /^[#\r\n]/.test(token) ? HEAP_BYTES.layout : HEAP_BYTES.token;
  }
  const limitBytes = heapLimitBytes();
  if (bytes > limitBytes) throw overHeap(path, limitBytes, bytes);
}

/** The parser joins a double-quoted scalar from characters, and others from lines and `''` escapes. */
function textBytes(token: string): number {
  if (token.startsWith('"')) return token.length * HEAP_BYTES.character;
  let bytes = 0;
  for (const joint = /\n(?!$)|''/g; joint.test(token);) bytes += HEAP_BYTES.line;
  return bytes;
}

function* syntaxTrees(source: string, lines: LineCounter, placeAt: PlaceAt): Generator<CST.Token> {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  for (const token of new Lexer().lex(source)) {
    yield* parser.next(token);
    // The stack also has the document and the current scalar.
    if (parser.stack.length > LIMITS.yamlDepth.max + 2) {
      throw overLimit(placeAt(parser.offset), LIMITS.yamlDepth);
    }
  }
  yield* parser.end();
}

/** The first two documents. */
function compose(trees: Iterable<CST.Token>, end: number): (Document.Parsed | undefined)[] {
  // `merge` allows `<<: *defaults`. The library's check for duplicate keys takes quadratic time.
  const composer = new Composer({ merge: true, uniqueKeys: false });
  const { stackTraceLimit } = Error;
  // A file in another format can cause an error for each token.
  Error.stackTraceLimit = 0;
  try {
    const [first, second] = composer.compose(trees, true, end);
    return [first, second];
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** Names what copying from a web page leaves behind, which the parser's own message does not. */
function syntaxHint(text: string): string {
  const lines = text.split('\n');
  const fence = lines.findIndex((line) => line.startsWith('```'));
  if (fence >= 0) return `remove the Markdown code fence in line ${fence + 1}`;
  const space = lines.findIndex((line) => /(^ *|:)\u00a0/.test(line));
  if (space >= 0) return `replace the no-break space (U+00A0) in line ${space + 1} with a space`;
  return 'correct the file';
}

// Lines that are longer than the terminal is wide, broken between words. What continues a line
// begins below the column that it belongs to, so that a table stays one:
//
//   partition  cuts links: halves, one node,
//              the leader

import { displayWidth } from '../../base/display-width.ts';
import { sanitize } from '../../base/text.ts';
import { type Line, plainText, type Style, span } from '../line.ts';

interface Piece {
  readonly text: string;
  readonly style: Style;
  readonly width: number;
  readonly isGap: boolean;
}

/**
 * The same line, as many as it takes on `columns` columns. A word that is longer than a line is
 * left whole, and so is a command: it is there to be copied.
 */
export function wrapLine(line: Line, columns: number): readonly Line[] {
  if (displayWidth(sanitize(plainText(line))) <= columns) return [line];
  const pieces = line.flatMap(piecesOf);
  if (pieces.some(({ style }) => style === 'command')) return [line];
  const margin = marginOf(plainText(line), columns);
  const lines: Piece[][] = [[]];
  let width = 0;
  for (const [place, piece] of pieces.entries()) {
    let current = lines[lines.length - 1] as Piece[];
    const isFirst = lines.length === 1 ? width === 0 : width === margin;
    // A word may be of several styles.
    const begins = place > 0 && pieces[place - 1]?.isGap === true;
    if (begins && !piece.isGap && !isFirst && width + wordWidth(pieces, place) > columns) {
      while (current[current.length - 1]?.isGap === true) current.pop();
      current = [blank(margin)];
      lines.push(current);
      width = margin;
    }
    // A gap that would begin a line has done its work.
    if (piece.isGap && lines.length > 1 && width === margin) continue;
    current.push(piece);
    width += piece.width;
  }
  return lines.map((each) => each.map(({ style, text }) => span(style, text)));
}

function piecesOf(part: Line[number]): Piece[] {
  const { text, style } = typeof part === 'string' ? span('plain', part) : part;
  return (text.match(/ +|[^ ]+/g) ?? []).map((word) => ({
    text: word,
    style,
    width: displayWidth(sanitize(word)),
    isGap: word.startsWith(' '),
  }));
}

/** Columns of the word that begins with the piece at `place`. */
function wordWidth(pieces: readonly Piece[], place: number): number {
  const end = pieces.findIndex(({ isGap }, at) => isGap && at > place);
  const word = pieces.slice(place, end < 0 ? undefined : end);
  return word.reduce((sum, { width }) => sum + width, 0);
}

function blank(columns: number): Piece {
  return { text: ' '.repeat(columns), style: 'plain', width: columns, isGap: true };
}

/**
 * Where the last column begins that leaves half of the line for its text; else where the line
 * itself begins.
 */
function marginOf(text: string, columns: number): number {
  const starts = [...text.matchAll(/(?:^| ) +(?=[^ ])/g)].map(({ 0: gap, index }) =>
    displayWidth(sanitize(text.slice(0, index + gap.length))),
  );
  return starts.findLast((start) => start <= columns / 2) ?? 0;
}

// The labelled lines of a sweep's summary, and how they are fitted to one screen.

import { groupBy } from '../../../../checkers/group-by.ts';
import { type Line, type Style, span } from '../../line.ts';
import { wrapLine } from '../../terminal/wrap.ts';

/** The width of a wide terminal, and of a CI log. */
export const COLUMNS = 120;
const LABEL_COLUMNS = 10;
export const TEXT_COLUMNS: number = COLUMNS - LABEL_COLUMNS - 2;

export interface Row {
  readonly line: Line;
  /** The code, or a few words, that replace the line if it does not fit. */
  readonly name: string;
}

export function labelled(label: string, text: string, style: Style = 'dim'): Line {
  return ['  ', span(style, label.padEnd(LABEL_COLUMNS)), text];
}

export function heightOf(lines: readonly Line[]): number {
  return lines.flatMap((line) => wrapLine(line, COLUMNS)).length;
}

/** "a, b and 2 more". It always has the first name. */
export function listWithin(names: readonly string[], columns: number): string {
  const first = (shown: number): string =>
    names.slice(0, shown).join(', ') +
    (shown < names.length ? ` and ${names.length - shown} more` : '');
  let shown = names.length;
  while (shown > 1 && first(shown).length > columns) shown--;
  return first(shown);
}

/** The first rows that fit, and one line that names all others. */
export function fitRows(rows: readonly Row[], height: number): readonly Line[] {
  const first = (shown: number): readonly Line[] => {
    const lines = rows.slice(0, shown).map(({ line }) => line);
    const rest = [...groupBy(rows.slice(shown), ({ name }) => name)]
      .map(([name, { length }]) => (length === 1 ? name : `${name} (${length})`))
      .join(', ');
    return rest === ''
      ? lines
      : [...lines, labelled('more', `${rest}: see the report, or --verbose`, 'unknown')];
  };
  let shown = Math.max(0, Math.min(rows.length, height));
  while (shown > 0 && heightOf(first(shown)) > height) shown--;
  return first(shown);
}

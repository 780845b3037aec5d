// The width of text on a terminal, counted per code point. Counting per grapheme would be exact for
// joined emoji too, but loading Intl.Segmenter slows down every start of the command.

import { eastAsianWidth } from 'get-east-asian-width';

/** No character below this code point is wide or combining. */
const FIRST_COMBINING_MARK = 0x300;

/** Columns that sanitized text takes on a terminal. */
export function displayWidth(text: string): number {
  let width = 0;
  for (const character of text) width += characterWidth(character);
  return width;
}

/** The longest beginning of `text` that takes at most `widthMax` columns. */
export function clipToWidth(text: string, widthMax: number): string {
  let width = 0;
  let kept = '';
  for (const character of text) {
    width += characterWidth(character);
    if (width > widthMax) return kept;
    kept += character;
  }
  return kept;
}

/** Wide characters and emoji take two columns; combining marks and joiners take none. */
function characterWidth(character: string): number {
  const code = character.codePointAt(0) as number;
  if (code < FIRST_COMBINING_MARK) return 1;
  return /[\p{Mn}\p{Me}\p{Join_Control}]/u.test(character) ? 0 : eastAsianWidth(code);
}

// Keeps sentences short although they quote the user's statements, paths and error messages.

import { displayWidth } from '../../../base/display-width.ts';
import { clip } from '../../../base/text.ts';
import { indent, type Line, plainText } from '../../line.ts';
import { wrapLine } from '../../terminal/wrap.ts';
import { COLUMNS } from './rows.ts';

/** A step and the step before it then share one line. */
const NAME_LENGTH_MAX = 56;
/** A usual title, with one fault, stays on one line of a log, where it can be searched for. */
const UNBROKEN_COLUMNS_MAX = 160;
/** Such a word, with a label before it, still fits an unbroken line. */
const WORD_LENGTH_MAX = 140;
/** The width of "1. ". */
const HANGING_COLUMNS = 3;

/** Keeps both ends: those of a path are its volume and its file, and a sentence ends with its error. */
export function clipMiddle(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text;
  const end = text.slice(-Math.floor(lengthMax / 2)).replace(/^[\udc00-\udfff]/, '');
  return clip(text, lengthMax - end.length) + end;
}

/** Shortens only the words that wrapping cannot break, such as a request's body. */
export function withShortWords(text: string): string {
  return text.replace(/\S+/g, (word) => clipMiddle(word, WORD_LENGTH_MAX));
}

/** Also shortens the names of calls and files, which are in backticks. */
export function withShortNames(text: string, lengthMax: number = NAME_LENGTH_MAX): string {
  return withShortWords(
    text.replace(/`([^`]*)`/g, (_, name: string) => `\`${clipMiddle(name, lengthMax)}\``),
  );
}

/** Breaks a long line for a log. A terminal needs none of this, because it is wrapped to its own width. */
export function foldForLog(line: Line): readonly Line[] {
  if (displayWidth(plainText(line)) <= UNBROKEN_COLUMNS_MAX) return [line];
  const marginOf = (each: Line): number => plainText(each).search(/\S/);
  return wrapLine(line, COLUMNS - HANGING_COLUMNS).map((part, index) =>
    index === 0 || marginOf(part) > marginOf(line) ? part : indent(part, HANGING_COLUMNS),
  );
}

// What `ordeal validate` found out, as a table for terminals.

import { codedText } from '../../verdict/coded-text.ts';
import { type Line, type Style, span } from '../line.ts';

export interface Finding {
  /** `left out` and `refused` are no mistakes: it is not done here, or cannot be. */
  readonly state: 'works' | 'left out' | 'refused' | 'wrong';
  /** `start`, `read`, `fault kill`. */
  readonly what: string;
  /** Set if the state is `refused`: the fault that cannot be injected here. */
  readonly nemesis?: string;
  /** Set if the row reports a reason or a gap of the run. */
  readonly code?: string;
  readonly text: string;
  /** What to do about it. */
  readonly hint?: string;
}

const styles: Readonly<Record<Finding['state'], Style>> = {
  ...{ works: 'valid', 'left out': 'dim', refused: 'unknown', wrong: 'invalid' },
};
const STATE_WIDTH = 9;

export function validationLines(findings: readonly Finding[]): readonly Line[] {
  const width = Math.max(...findings.map(({ what }) => what.length)) + 2;
  return findings.flatMap(({ state, what, code = what, text, hint }): Line[] => {
    const detail = code === what ? text : codedText({ code, text });
    const line: Line = [span(styles[state], state.padEnd(STATE_WIDTH)), what.padEnd(width), detail];
    if (hint === undefined) return [line];
    return [line, [span('dim', `${' '.repeat(STATE_WIDTH + width)}${hint}`)]];
  });
}

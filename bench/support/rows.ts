// The file of a measurement that takes hours: written after every row, so that nothing is lost
// where it is cut off, and a line for each, so that a change shows which were measured anew.

import { writeFileSync } from 'node:fs';
import { machine } from './measure.ts';

/** `head` says what was measured; the machine is added. */
export function storeRows(file: string, head: object, rows: readonly object[]): void {
  const fields = JSON.stringify({ ...head, machine: machine() }).slice(0, -1);
  const lines = rows.map((row) => JSON.stringify(row)).join(',\n');
  writeFileSync(file, `${fields},"rows":[\n${lines}\n]}\n`);
}

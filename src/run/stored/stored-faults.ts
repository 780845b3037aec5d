// The faults of a run that never came to its results, from the lines that it wrote on the way.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { InputError, messageOf } from '../../base/errors.ts';
import { checkJsonSize } from '../../base/input/read-json.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import { completeLines } from '../../history/text-lines.ts';
import { storedProblem } from './stored-json.ts';
import { RunFile } from './stored-run.ts';

/**
 * Those that were healed before the harness was killed. Throws an `InputError` that names file and
 * line.
 */
export function readHealedFaults(directory: string): readonly FaultRecord[] {
  const path = join(directory, RunFile.faults);
  if (!existsSync(path)) return [];
  return Array.from(completeLines(path), ({ text }, index) => {
    const { event, ...record } = parseLine(text, `${path}:${index + 1}`);
    return event === 'heal' ? [record] : [];
  }).flat();
}

function parseLine(line: string, place: string): FaultRecord & { readonly event: string } {
  checkJsonSize(line, place);
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch (cause) {
    throw new InputError({ message: `${place}: invalid JSON: ${messageOf(cause)}`, cause });
  }
  const problem = storedProblem(value, 'faults');
  if (problem !== null) throw new InputError({ message: `${place}: ${problem}` });
  return value as FaultRecord & { readonly event: string };
}

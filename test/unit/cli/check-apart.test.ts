// A check that goes on in a thread says and does what it would without.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { InputError, InterruptedError } from '../../../src/base/errors.ts';
import { checkApart } from '../../../src/cli/check/apart.ts';
import { readOptions } from '../../../src/cli/command.ts';
import { checkOptions } from '../../../src/cli/options/check.ts';
import { type Line, plainText } from '../../../src/report/line.ts';
import { runCommand } from '../../support/command-line.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const path = join(temporaryFolder('apart'), 'history.edn');
const stale = '[0 :invoke :write 1]\n[0 :ok :write 1]\n[0 :invoke :read nil]\n[0 :ok :read nil]\n';

async function check(history: string, signal = new AbortController().signal) {
  writeFileSync(path, history);
  const lines: Line[] = [];
  const output = {
    ...{ text: () => undefined, json: () => undefined },
    // How far it is is drawn there, and depends on how fast it is.
    live: { columns: () => 80, draw: () => undefined, clear: () => undefined },
    result: (more: readonly Line[]) => void lines.push(...more),
    progress: (line: Line) => void lines.push(line),
  };
  const request = { version: '0', names: [path], options: readOptions(checkOptions, {}) };
  const exitCode = await checkApart(output, request, [path], signal);
  return { exitCode, text: lines.map(plainText).join('\n') };
}

it('prints the same, and ends with the same code', async () => {
  const { exitCode, text } = await check(stale);
  expect(exitCode).toBe(1);
  expect(text).toBe((await runCommand(['check', path])).text);
});

it('refuses the same', async () => {
  const refused = check('[0 :invoke :read');
  await expect(refused).rejects.toBeInstanceOf(InputError);
  const { failure } = await runCommand(['check', path]);
  await expect(refused).rejects.toThrow(failure?.message);
});

it('ends at once when it is interrupted', async () => {
  const controller = new AbortController();
  const checking = check(stale, controller.signal);
  controller.abort();
  await expect(checking).rejects.toBeInstanceOf(InterruptedError);
});

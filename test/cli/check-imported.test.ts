// Verdicts of histories in the shapes that users of Jepsen and Porcupine have.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { ordeal } from './support/ordeal.ts';

const folder = join(root, 'test/unit/history/import/files');

describe('ordeal check', () => {
  it.each([
    ['jepsen-log-whole-a.log', '--model register', 0],
    ['flat-cas-a.edn', '--model cas-register', 0],
    ['independent-no-read-a.edn', '--model mutex', 0],
    ['independent-multi-register-a.edn', '--model multi-register', 0],
    ['unix-nano-a.jsonl', '--model register', 1],
    ['no-process-a.edn', '--workload list-append', 1],
    ['blank-line-a.jsonl', '--model register', 1],
  ])('%s %s exits %i', async (file, flags, expected) => {
    const { exitCode, stderr } = await ordeal(['check', join(folder, file), ...flags.split(' ')]);
    expect(exitCode, stderr).toBe(expected);
  });

  it('does not let a process name start an output line', async () => {
    const file = join(folder, 'process-name-newline.jsonl');
    const { stdout, stderr } = await ordeal(['check', file, '--model', 'register', '--explain']);
    expect(stdout).toContain('RED\\n::error::forged, line 1');
    expect(`${stdout}\n${stderr}`).not.toMatch(/^::error::/m);
  });
});

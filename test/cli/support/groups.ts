// Runs Ordeal on the projects in fixtures/groups.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { startOrdeal } from './ordeal.ts';

export const SIM = '--runtime sim --seed 1 --rate 10';
export const GATE = `--level scenarios ${SIM}`;
export const SLOW = { timeout: 300_000 };

/** Returns a function that runs a command, checks its exit code, and resolves to its output. */
export function project(name) {
  const folder = temporaryFolder('groups');
  cpSync(join(import.meta.dirname, '../fixtures/groups', name), folder, { recursive: true });
  return async (command, code, env = {}) => {
    const { exitCode, stdout, stderr } = await startOrdeal(command.split(' '), env, folder);
    expect(exitCode, stderr + stdout).toBe(code);
    return (stderr + stdout).replace(/\s+/g, ' ');
  };
}

// Sweeps the events of a correct bundled system.

import { expect } from 'vitest';
import { systems } from '../../../systems/index.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { ordeal } from './ordeal.ts';

const KINDS = { replication: /-kv$|^primary-backup$/, coordination: /commit|lock|bank|saga|job/ };

export function systemsOf(kind: keyof typeof KINDS | 'other'): string[] {
  const kindOf = (name) => Object.keys(KINDS).find((each) => KINDS[each].test(name)) ?? 'other';
  return [...systems.keys()].filter((name) => kindOf(name) === kind);
}

export async function expectValidSweep(name: string): Promise<void> {
  // Its moment `question` needs a kill during a transaction, which is rare at a low rate.
  const rate = name === 'three-phase-commit' ? '' : ' --rate 20';
  const command = `sweep ${name} --runtime sim --level core${rate} --seed 1 --json`;
  const { stdout } = await ordeal([...command.split(' '), '--out', temporaryFolder('sweep')]);
  expect(JSON.parse(stdout).results).toMatchObject({
    verdict: 'valid',
    reasons: [],
    violations: [],
  });
}

// A sweep of events reports nothing on a correct bundled system.

import { expect, it } from 'vitest';
import { systems } from '../../systems/index.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { ordeal } from './support/ordeal.ts';

it.each([...systems.keys()])(
  'the level core is valid on %s',
  { timeout: 300_000 },
  async (name) => {
    // Its moment `question` needs a kill during a transaction, which is rare at a low rate.
    const rate = name === 'three-phase-commit' ? '' : ' --rate 20';
    const command = `sweep ${name} --runtime sim --level core${rate} --seed 1 --json`;
    const { stdout } = await ordeal([...command.split(' '), '--out', temporaryFolder('sweep')]);
    expect(JSON.parse(stdout).results).toMatchObject({
      verdict: 'valid',
      reasons: [],
      violations: [],
    });
  },
);

// One simulated run of each bundled system, pinned by hash. A refactoring must not change these.
// After a change that is meant to alter histories, review the list of systems that differ and
// update it: npx vitest run test/simulation/history-hashes.test.ts --update

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nemesesFor } from '../../src/faults/possible.ts';
import { usualSpec } from '../../src/run/defaults.ts';
import { systems } from '../../systems/index.ts';
import { simulate } from '../support/bundled.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

test.each([...systems.values()])(
  'seed 1 of $name gives the recorded history and faults',
  async (system) => {
    const directory = temporaryFolder('hashes');
    const spec = {
      ...usualSpec(system, 'sim', 1),
      nemesis: nemesesFor(system),
      timeLimitMs: 8_000,
      liveness: 'core',
    } as const;
    const { results } = await simulate(spec, { directory });
    const hashOf = (file) =>
      createHash('sha256')
        .update(readFileSync(join(directory, file)))
        .digest('hex');

    expect(results.operations.ok).toBeGreaterThan(0);
    expect(results.faults.length).toBeGreaterThan(0);
    expect({ history: hashOf('history.jsonl'), faults: hashOf('faults.jsonl') }).toMatchSnapshot();
  },
);

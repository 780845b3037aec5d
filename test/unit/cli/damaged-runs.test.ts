// What a bad disk or an editor does to a stored run is said by whoever reads it, and hurts no other
// run.

import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import type { JsonObject } from '../../../src/base/json.ts';
import { createRandom } from '../../../src/base/random.ts';
import { createRunDirectory } from '../../../src/run/stored/stored-run.ts';
import { simulate } from '../../support/bundled.ts';
import { runCommand } from '../../support/command-line.ts';
import { damageRun } from '../../support/damage.ts';
import { raftKvSpec } from '../../support/run-spec.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { scaled } from '../../support/tiers.ts';

const out = temporaryFolder('damaged-runs');
const damaged = join(out, 'raft-kv', 'damaged');
let good = '';

beforeAll(async () => {
  good = createRunDirectory(out, 'raft-kv', '2026-01-01T00:00:00.000Z', 3);
  await simulate(raftKvSpec({ timeLimitMs: 5_000, seed: 3, nodes: 3, bugs: ['stale-read'] }), {
    directory: good,
  });
});

function copy(): void {
  rmSync(damaged, { recursive: true, force: true });
  cpSync(good, damaged, { recursive: true });
}

/** Changes the copy's `file`. */
function change(file: string, edit: (content: JsonObject) => unknown): void {
  copy();
  const path = join(damaged, file);
  writeFileSync(path, JSON.stringify(edit(JSON.parse(readFileSync(path, 'utf8')))));
}

const ofSpec = (parts: JsonObject) => (test: JsonObject) => ({
  ...test,
  spec: { ...(test['spec'] as JsonObject), ...parts },
});

describe('a damaged run', () => {
  it('is a row that says what is wrong, and the others are listed', async () => {
    change('test.json', ofSpec({ nemesis: 'x' }));
    const { text, failure } = await runCommand(['runs', '--out', out]);
    expect(failure).toBeNull();
    expect(text).toMatch(/^2 runs of 2\ninvalid {2}raft-kv\/2026/);
    expect(text).toContain(
      'damaged  raft-kv/damaged  test.json: /spec/nemesis: expected a list, got "x"',
    );
  });

  it.each([
    ['report', 'plan.json', () => 7, 'plan.json: expected a list, got 7'],
    [
      'replay',
      'test.json',
      ofSpec({ script: { main: [] } }),
      '/spec/script: missing field "final"',
    ],
    ['shrink', 'test.json', ofSpec({ keys: 1.5 }), '/spec/keys: expected an integer, got 1.5'],
    ['replay', 'test.json', ofSpec({ more: 1 }), '/spec: unknown field "more"'],
  ])('is refused by %s, which names the mistake in %s', async (command, file, edit, words) => {
    change(file, edit);
    const { failure } = await runCommand([command, damaged, '--out', out]);
    expect(failure?.code).toBe('input');
    expect(failure?.message).toContain(words);
  });

  it('never ends a command in a stack, whatever is wrong with it', async () => {
    const random = createRandom(17);
    let refused = 0;
    for (let round = 0; round < scaled(60, 15); round++) {
      copy();
      const what = damageRun(damaged, random);
      for (const command of ['runs', 'explain', 'report', 'check', 'compare', 'replay']) {
        const operands = { runs: [], compare: [damaged, good], explain: [damaged, '--quick'] }[
          command
        ] ?? [damaged];
        // Only what decides the run is read by a replay, which takes the longest.
        if (command === 'replay' && !/^(test|history)/.test(what)) continue;
        const { failure, text } = await runCommand([command, ...operands, '--out', out]);
        expect([what, command, failure?.code === 'bug' ? text : '']).toEqual([what, command, '']);
        if (failure?.code === 'input') refused++;
      }
    }
    expect(refused).toBeGreaterThan(scaled(20, 5));
  });
});

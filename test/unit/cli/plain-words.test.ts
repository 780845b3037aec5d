// What a person reads: mistakes in a plan with their place and an example, two runs side by side.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nemeses } from '../../../nemeses/index.ts';
import type { InputError } from '../../../src/base/errors.ts';
import { createRunDirectory } from '../../../src/run/stored/stored-run.ts';
import { openNodeLog } from '../../../src/runtime/observation/node-log.ts';
import { readPlanFile } from '../../../src/spec/plan-file.ts';
import { raftKv } from '../../../systems/raft-kv/index.ts';
import { simulate } from '../../support/bundled.ts';
import { runCommand } from '../../support/command-line.ts';
import { runSpec } from '../../support/run-spec.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const folder = temporaryFolder('words');

function errorOf(plan: unknown): InputError {
  const path = join(folder, 'plan.json');
  writeFileSync(path, JSON.stringify(plan));
  try {
    readPlanFile(path, { nodes: 3, timeLimitMs: 10_000, system: raftKv });
  } catch (error) {
    return error as InputError;
  }
  throw new Error('the plan is right');
}

describe('a mistake in a plan', () => {
  const kill = { id: 'f1', kind: 'kill', at: 0, until: 1_000, targets: { select: 'one' } };

  it('is told by its place, with what is allowed there and an example of that kind', () => {
    const error = errorOf([kill, { ...kill, id: 'f2', params: {} }]);
    expect(error.message).toMatch(/plan\.json: \/1: unknown field "params"$/);
    expect(error.hint).toMatch(
      /^valid fields: targets, id, kind, at, until, moment, mayMiss, optional, endsWhen; example: \{"id":"f1",.*"kind":"kill"/,
    );
  });

  it.each(nemeses.map(({ name }) => name))('has an example for %s that is right', (kind) => {
    const { hint = '' } = errorOf([{ kind }]);
    const example = JSON.parse(hint.slice(hint.indexOf('{')));
    expect(example.kind).toBe(kind);
    writeFileSync(join(folder, 'right.json'), JSON.stringify([example]));
    const run = { nodes: 5, timeLimitMs: 60_000, system: raftKv };
    expect(readPlanFile(join(folder, 'right.json'), run)).toEqual([example]);
  });
});

it('the last words of a node are words, and no line of a log', () => {
  const log = openNodeLog(join(folder, 'n1.log'), () => 0);
  log.write('{"event":"crash","error":"the disk is full","stack":"Error: …\\n at x.js:1"}\n');
  expect(log.lastLine()).toBe('crash: error the disk is full');
  log.write('Segmentation fault\n');
  expect(log.lastLine()).toBe('Segmentation fault');
  log.close();
});

/** `ordeal compare` of two short simulations. */
async function comparison(...both: readonly Parameters<typeof runSpec>[0][]): Promise<string> {
  const directories = [];
  for (const parts of both) {
    const directory = createRunDirectory(folder, 'raft-kv', '2026-01-01T00:00:00.000Z', 1);
    await simulate(runSpec({ timeLimitMs: 500, ...parts }), { directory });
    directories.push(directory);
  }
  return (await runCommand(['compare', ...directories])).text;
}

it('a comparison keeps its columns where a value is long', async () => {
  const text = await comparison({ nemesis: ['partition', 'kill', 'pause', 'clock'] }, {});
  const column = (name: string, value: string) =>
    text.match(new RegExp(`^${name}.*(?= ${value}$)`, 'm'))?.[0].length;
  expect(column('nemesis', 'none')).toBe(column('verdict', '\\w+'));
});

it('a comparison says what plans and scripts are, not how they are written', async () => {
  const plan = [
    { id: 'f1', kind: 'kill', at: 100, until: 300, targets: { select: 'one' } as const },
  ];
  const script = { main: [{ at: 0, thread: 0, f: 'read', key: 'k1' }], final: [] };
  const text = await comparison({ nemesis: ['kill'], plan, script }, {});
  expect(text).toMatch(/^plan +1 fault: 1 kill +-$/m);
  expect(text).toMatch(/^script +1 operation +-$/m);
  expect(text).toMatch(/^nemesis +kill +none$/m);
});

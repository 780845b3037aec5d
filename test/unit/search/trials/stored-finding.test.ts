// Finds the findings of runs and sweeps that earlier releases stored.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { registryForRun } from '../../../../src/cli/run/repeatable-run.ts';
import { nextStepLines } from '../../../../src/cli/run/shrink-report.ts';
import { findingsOfRun } from '../../../../src/run/findings/findings.ts';
import { writeShrunk } from '../../../../src/run/findings/shrunk-finding.ts';
import { partsOf } from '../../../../src/run/parts.ts';
import { recordRecurrence } from '../../../../src/search/trials/recurrence.ts';
import { readStoredFinding } from '../../../../src/sweep/stored/read-finding.ts';
import { reproductionOf } from '../../../../src/verify/reproduction.ts';
import { slowTest } from '../../../support/tiers.ts';
import { readJson, unpack } from '../../compatibility/released.ts';

function read(name: string, id: string | null = null, config: string | null = null) {
  return readStoredFinding({
    out: name,
    name,
    id,
    registryOf: (run) => registryForRun(run, run, config),
  });
}

function failingRun() {
  return unpack('stored-1362ddd').runs.find(({ results }) => results.verdict === 'invalid');
}

it('diagnoses a run without changing it, and selects by id or signature', async () => {
  const { directory, results } = unpack('stored-1362ddd').runs.find(
    ({ test, results }) => results.verdict === 'invalid' && test.spec.script !== null,
  );
  const { finding } = await read(directory);
  expect(finding.id).toContain('stale-read');
  expect(readJson(directory, 'results.json')).toEqual(results);
  for (const id of [finding.id, finding.signature])
    expect((await read(directory, id)).finding).toEqual(finding);
  await expect(read(directory, 'other')).rejects.toMatchObject({
    hint: expect.stringContaining(finding.id),
  });
});

it('takes the finding that a run was shrunk for', async () => {
  const { directory, results } = unpack('stored-1362ddd').runs.find(
    ({ test, results }) => results.verdict === 'invalid' && test.spec.script !== null,
  );
  const write = (file, content) => writeFileSync(join(directory, file), JSON.stringify(content));
  const first = Object.values(results.checkers).find(({ verdict }) => verdict === 'invalid');
  write('results.json', { ...results, checkers: { ...results.checkers, second: first } });
  const signature = `second/${first.anomalies[0].kind}`;
  write('shrunk.json', { signature });
  expect((await read(directory)).finding.signature).toBe(signature);
  write('shrunk.json', { id: 'absent' });
  expect((await read(directory)).finding.id).toContain('stale-read');
});

it.each(['lost-write-or-stale-read', undefined])(
  'keeps the id and the rate of a shrunk finding (%s) whose run has a more exact id',
  async (id) => {
    const { directory, results } = failingRun();
    const run = await read(directory);
    const stored = Object.values(run.run.results.checkers).find((each) => each.diagnoses);
    const checkers = {
      linearizable: { ...stored, diagnoses: [{ ...stored.diagnoses[0], id: 'stale-read' }] },
    };
    writeFileSync(join(directory, 'results.json'), JSON.stringify({ ...results, checkers }));
    const { signature } = run.finding;
    const wanted = id ?? signature;
    writeShrunk(directory, { shrunkFrom: 'run', signature, id }, findingsOfRun({ checkers }));
    recordRecurrence(directory, { id: wanted, source: 'shrink', hits: 4, of: 5 });
    for (const asked of [null, wanted]) {
      const found = await read(directory, asked);
      expect(found.otherIds).toEqual([]);
      expect(reproductionOf(found)).toMatchObject({
        finding: { id: wanted },
        measurements: [{ hits: 4, of: 5 }],
      });
    }
    expect(JSON.stringify(nextStepLines(directory, { signature, id }, null))).toContain(
      `--id ${wanted}`,
    );
    expect((await read(directory, 'stale-read')).finding.id).toBe('stale-read');
  },
);

it('keeps the time limit of a run without faults whose history was removed', async () => {
  const { directory } = failingRun();
  const stored = await read(directory);
  stored.run.test.spec.exploration = {};
  writeFileSync(join(directory, 'plan.json'), '[]');
  rmSync(join(directory, 'history.jsonl'));
  expect(reproductionOf(stored).spec.timeLimitMs).toBe(stored.spec.timeLimitMs);
});

it.each([
  ['its length', 100, 7_000],
  ['twice the time that its operations take at the rate', 5, 50_000],
  ['its length if the rate is unlimited', null, 7_000],
  ['its length if the rate is 0', 0, 7_000],
])('gives the trials of a sweep’s run without faults %s', async (_, rate, timeLimitMs) => {
  const { directory } = failingRun();
  const stored = await read(directory);
  Object.assign(stored.run.test.spec, { exploration: {}, rate });
  stored.run.results.operations.invoked = 125;
  const last = { index: 0, time: 6.5e9, type: 'invoke', process: 0, f: 'read' };
  writeFileSync(join(directory, 'plan.json'), '[]');
  writeFileSync(join(directory, 'history.jsonl'), `${JSON.stringify(last)}\n`);
  expect(reproductionOf(stored).spec.timeLimitMs).toBe(timeLimitMs);
});

it.each([
  [{ group: null, kinds: ['files'] }, ['maintenance command compact']],
  [{ group: null, kinds: ['calls'] }, []],
  [{ group: 'files', kinds: ['files'] }, []],
])('requires the maintenance commands that the run %j had', async (exploration, premises) => {
  const { directory } = failingRun();
  const stored = await read(directory);
  const { spec } = stored.run.test;
  const system = { ...partsOf(spec, stored.registry).system, maintenance: [{ name: 'compact' }] };
  const registry = { ...stored.registry, systems: new Map([[spec.system, system]]) };
  spec.exploration = exploration;
  const all = reproductionOf({ ...stored, registry }).premises;
  expect(all.filter((premise) => premise.startsWith('maintenance'))).toEqual(premises);
});

slowTest('takes the run of a sweep’s first violation', async () => {
  const { folder, printed } = unpack('stored-da5d940');
  const { directory, results } = printed('sweep-finished');
  const [first] = results.violations;
  const { run, finding, violation } = await read(
    join(folder, directory),
    null,
    join(folder, 'ordeal.yaml'),
  );
  expect(run.directory).toContain(join(directory, first.run));
  expect([finding.signature, violation]).toEqual([first.signature, first]);
});

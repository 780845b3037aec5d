// The steps of docs/clusters/fix.md: accept, shrink and verify.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { copyProject, ordealIn } from './run-project.ts';

it('shrinks and verifies a second bug while the first is accepted', async () => {
  const folder = copyProject('cases');
  const config = readFileSync(join(folder, 'ordeal.yaml'), 'utf8');
  const plant = (bugs) =>
    writeFileSync(join(folder, 'ordeal.yaml'), config.replace('BUGS: stale', `BUGS: "${bugs}"`));
  const json = async (command) => JSON.parse((await ordealIn(folder, `${command} --json`)).stdout);

  plant('stale,refused');
  const sweep = 'sweep two-bugs --runtime sim --level core --seed 1';
  const [first, second] = ['refused-write-applied', 'stale-read'];
  const known = [{ signature: first, reason: 'open', expires: '2999-01-01' }];
  writeFileSync(join(folder, 'ordeal.known.yaml'), JSON.stringify({ known }));
  const { exitCode, directory, results } = await json(sweep);
  expect([exitCode, results.violations.map(({ id }) => id)]).toEqual([1, [first, second]]);
  const { stderr } = await ordealIn(folder, 'shrink latest --attempts 1');
  expect(stderr).toContain(`shrinking ${second};`);

  // The shrunk run is now `latest`.
  expect(await json('verify latest --budget 1s --save off')).toMatchObject({ id: second });

  plant('refused');
  const verified = await json(`verify ${directory} --confidence 50`);
  expect(verified).toMatchObject({
    ...{ exitCode: 0, id: second, answer: 'gone' },
    gate: { status: 'known' },
  });
  // The sweep's run had a time limit of an hour.
  const { spec } = JSON.parse(readFileSync(join(folder, verified.regression), 'utf8'));
  expect(spec.timeLimitMs).toBeLessThan(60_000);
});

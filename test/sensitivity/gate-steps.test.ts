// The last steps of docs/gate.md: accept, shrink and verify.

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
  const [first, second] = (await json(sweep)).gate.findings.map(({ id }) => id);
  expect([first, second].sort()).toEqual(['refused-write-applied', 'stale-read']);
  const known = [{ signature: first, reason: 'open', expires: '2999-01-01' }];
  writeFileSync(join(folder, 'ordeal.known.yaml'), JSON.stringify({ known }));
  const { exitCode, directory } = await json(sweep);
  expect(exitCode).toBe(1);
  const { stderr } = await ordealIn(folder, 'shrink latest --attempts 1');
  expect(stderr).toContain(`shrinking ${second};`);

  // The shrunk run is now `latest`.
  expect(await json('verify latest --budget 1s --save off')).toMatchObject({ id: second });

  const verify = `verify ${directory} --confidence 50`;
  expect(await json(verify)).toMatchObject({ exitCode: 1, id: second, answer: 'still-there' });
  plant(first.split('-')[0]);
  expect(await json(verify)).toMatchObject({
    ...{ exitCode: 0, id: second, answer: 'gone' },
    gate: { status: 'known' },
  });
});

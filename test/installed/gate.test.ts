// The steps of docs/gate.md with the installed package, on three members of a real etcd in Docker.
// Each test continues from the one before it.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeWithEngine, engine } from '../docker/support/engine.ts';
import { installedProject } from './project.ts';

const EXAMPLE = 'node_modules/ordeal/examples/compose/etcd/docker-compose.yml';
/** `init` recognises etcd by the name of its image. */
const STAND_IN = 'ordeal-stand-in/etcd';
const id = 'stale-read';
const GATE = 'sweep --level scenarios --seed 1';
const LEADER_ISOLATED = {
  id: 'f1',
  kind: 'partition',
  at: 1_000,
  until: 7_000,
  params: { shape: 'leader' },
};

// The timeout is longer than a sweep's default budget, so that a slow gate fails with its own output.
describeWithEngine("the gate of a user's etcd", { timeout: 700_000 }, () => {
  const { folder, ordeal } = installedProject();
  const read = (path) => readFileSync(join(folder, path), 'utf8');
  const json = async (line, exitCode) => JSON.parse(await ordeal(`${line} --json`, exitCode));
  const write = (path, text) => writeFileSync(join(folder, path), text);
  let config = '';
  let failing = '';

  beforeAll(async () => {
    // An image of Debian's etcd replaces the official one, so that no registry is needed.
    const { images } = await json('images build etcd', 0);
    await engine().docker.getImage(images[0].name).tag({ repo: STAND_IN });
    const compose = read(EXAMPLE).replace(/image: .*/, `image: ${STAND_IN}\n  user: root`);
    write('compose.yaml', compose);
    await ordeal('init', 0);
    config = read('ordeal.yaml');
    expect(config).toMatch(/^ +client: etcd/m);
  });

  it('passes with the config that init wrote', async () => {
    const { results } = await json(GATE, 0);
    expect(results).toMatchObject({
      ...{ verdict: 'valid', runtime: 'docker', ending: 'complete' },
      checkers: { linearizable: 'valid' },
    });
    const passed = results.points.filter(({ trials }) => trials.scenario === 'passed');
    expect(passed.map(({ point }) => point.scenario)).toEqual(
      expect.arrayContaining(['leader-isolated', 'leader-killed', 'majority-loses-power']),
    );
  });

  it('fails for a change to serializable reads', async () => {
    write(
      'ordeal.yaml',
      config.replace('client: etcd', 'client: { name: etcd, reads: serializable }'),
    );
    const { results } = await json(`${GATE} --bail`, 1);
    // One stale read in the run without faults ends the gate, and may fit a lost write too.
    const ids = results.violations.map((violation) => violation.id.replace('lost-write-or-', ''));
    expect([...new Set(ids)]).toEqual([id]);
  });

  it('shrinks the finding', async () => {
    // A stale read without a fault rarely recurs, whereas an isolated leader always serves some.
    // Unlike a register, a set proves that the write was not lost, so the id is the same in each run.
    write('plan.json', JSON.stringify([LEADER_ISOLATED]));
    ({ directory: failing } = await json(
      'run --plan plan.json --time-limit 8s --rate 100 --workload set --consistency linearizable',
      1,
    ));
    // Without a budget, the search would take several minutes.
    expect(await json(`shrink latest --id ${id} --budget 1m`, 1)).toMatchObject({ id });
  });

  it('finds it still there before the fix', async () => {
    expect(await json(`verify ${failing} --id ${id}`, 1)).toMatchObject({
      id,
      answer: 'still-there',
    });
  });

  it('finds it gone after the fix, and saves a regression test', async () => {
    write('ordeal.yaml', config);
    const verified = await json(`verify ${failing} --id ${id}`, 0);
    expect(verified).toMatchObject({ id, answer: 'gone' });
    expect(JSON.parse(read(verified.regression)).finding.id).toBe(id);
  });
});

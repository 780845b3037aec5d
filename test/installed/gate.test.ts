// The steps of docs/clusters/gate.md with the installed package, on three members of a real etcd in Docker.
// Each test continues from the one before it.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeWithEngine, engine } from '../docker/support/engine.ts';
import { installedProject } from './project.ts';

const EXAMPLE = 'node_modules/ordeal/examples/compose/etcd/docker-compose.yml';
/** `init` recognises etcd by the name of its image. */
const STAND_IN = 'ordeal-stand-in/etcd';
const id = 'lost-write';
const GATE = 'sweep --level scenarios --seed 1';
const POWER_LOSS = {
  id: 'f1',
  kind: 'power',
  at: 3_000,
  until: 3_500,
  targets: { select: 'all' },
  params: { unsynced: 'lost' },
};

// The timeout is longer than a sweep's default budget, so that a slow gate fails with its own output.
describeWithEngine("the gate of a user's etcd", { timeout: 700_000 }, () => {
  const { folder, ordeal } = installedProject();
  const read = (path) => readFileSync(join(folder, path), 'utf8');
  const json = async (line, exitCode) => JSON.parse(await ordeal(`${line} --json`, exitCode));
  const write = (path, text) => writeFileSync(join(folder, path), text);
  let config = '';
  let compose = '';
  let failing = '';

  beforeAll(async () => {
    // An image of Debian's etcd replaces the official one, so that no registry is needed.
    const { images } = await json('images build etcd', 0);
    await engine().docker.getImage(images[0].name).tag({ repo: STAND_IN });
    compose = read(EXAMPLE).replace(/image: .*/, `image: ${STAND_IN}\n  user: root`);
    write('compose.yaml', compose);
    await ordeal('init', 0);
    config = read('ordeal.yaml');
    expect(config).toMatch(/^ +client: { name: etcd, maintenance: true/m);
  });

  it('passes with the config that init wrote', async () => {
    const { results } = await json(GATE, 0);
    expect(results).toMatchObject({
      ...{ verdict: 'valid', runtime: 'docker', ending: 'complete' },
      checkers: { 'list-append': 'valid', inside: 'valid' },
    });
    const passed = results.points.filter(({ trials }) => trials.scenario === 'passed');
    expect(passed.map(({ point }) => point.scenario)).toEqual(
      expect.arrayContaining(['leader-isolated', 'leader-killed', 'majority-loses-power']),
    );
    const clusters = new Set(results.scenarios.map(({ run }) => run));
    expect(clusters.size).toBeLessThan(results.scenarios.length);
  });

  it('fails for a change to serializable reads', async () => {
    write('ordeal.yaml', config.replace('name: etcd', 'name: etcd, reads: serializable'));
    const { results } = await json(`${GATE} --bail`, 1);
    // A few stale reads may fit a lost write too.
    const ids = results.violations.map((violation) => violation.id.replace('lost-write-or-', ''));
    expect(ids).toContain('stale-read');
    expect(results.violations[ids.indexOf('stale-read')].advice.join()).toContain('serializable');
  });

  it('shrinks the finding', async () => {
    // That gate can end on a stale read that rarely recurs. Without fsync, every run loses writes.
    write('ordeal.yaml', config);
    write('compose.yaml', compose.replace('  ETCD_DATA_DIR', '  ETCD_UNSAFE_NO_FSYNC: "true"\n$&'));
    write('plan.json', JSON.stringify([POWER_LOSS]));
    ({ directory: failing } = await json(
      'run --plan plan.json --time-limit 5s --workload set --rate 40',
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
    write('compose.yaml', compose);
    const verified = await json(`verify ${failing} --id ${id}`, 0);
    expect(verified).toMatchObject({ id, answer: 'gone' });
    expect(JSON.parse(read(verified.regression)).finding.id).toBe(id);
  });
});

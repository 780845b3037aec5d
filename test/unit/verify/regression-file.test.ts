import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { InputError } from '../../../src/base/errors.ts';
import { planCampaign } from '../../../src/campaign/plan.ts';
import { readCampaignFile } from '../../../src/campaign/read-file.ts';
import { planContext } from '../../../src/cli/campaign/spec.ts';
import { saveResults } from '../../../src/cli/verify/save.ts';
import { readSubject } from '../../../src/cli/verify/subject.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { SoftwareFiles } from '../../../src/software/files.ts';
import { regressionsOfSweep } from '../../../src/sweep/regressions.ts';
import { findRegressions } from '../../../src/verify/find-regressions.ts';
import { readRegression } from '../../../src/verify/regression-file.ts';
import { saveRegression } from '../../../src/verify/save-regression.ts';
import { runSpec } from '../../support/run-spec.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { summaryOf } from '../campaign/support/campaigns.ts';

const plan = [{ id: 'f1', kind: 'partition', at: 1, until: 900, params: { shape: 'leader' } }];
const options = ['mode', 'size', 'password', 'dir', 'url'].map((name) => ({ name, default: 'a' }));

function saved(parts = {}) {
  const folder = temporaryFolder('regressions');
  const systems = new Map([['raft-kv', { ...bundled.systems.get('raft-kv'), options }]]);
  const registry = { ...bundled, systems, config: { path: join(folder, 'ordeal.yaml') } };
  const finding = { signature: 'linearizable/nonlinearizable', id: 'stale-read' };
  const spec = runSpec({ plan, ...parts });
  const reproduction = { finding, premises: [], measurements: [], spec };
  const save = (changes = {}) =>
    saveRegression({ ...reproduction, spec: { ...spec, ...changes } }, registry);
  const { path, omitted } = save();
  const edit = (from, to) => writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
  const find = (target) =>
    findRegressions(registry, [{ system: 'raft-kv', runtime: 'sim', ...target }]);
  return { folder, path, omitted, save, edit, find, registry, reproduction };
}

it('saves no planted bug, default, secret or local path', () => {
  const { path, omitted } = saved({
    bugs: ['stale-read'],
    options: { mode: 'a', size: 'b', password: 'x', dir: '/home/me', url: 'pg://me:x@db' },
  });
  const { spec } = readRegression(path);
  expect([spec.bugs, spec.options]).toEqual([[], { size: 'b' }]);
  expect(omitted).toEqual(['password', 'dir', 'url']);
});

it("keeps the user's number of trials", () => {
  const { edit, save } = saved();
  edit('"trials": 3', '"trials": 9');
  expect(readRegression(save().path).trials).toBe(9);
});

it('drops a failed shrink that the user has removed from its run', () => {
  const { registry, reproduction, save } = saved();
  const measurements = [{ source: 'shrink', hits: 0, of: 12 }];
  saveRegression({ ...reproduction, measurements }, registry);
  expect(readRegression(save({ seed: 77 }).path).measurements).toEqual(measurements);
  expect(readRegression(save().path).measurements).toEqual([]);
});

it('is not part of the software', () => {
  const { folder } = saved();
  const files = new SoftwareFiles(folder, []);
  files.add(folder);
  expect(files.read().files).toEqual([]);
});

it("runs with the gate's options, and names a test that needs another runtime", () => {
  const { find } = saved({ options: { mode: 'b', size: 'b' } });
  const [{ spec }] = find({ options: { mode: 'c' } }).regressions;
  expect(spec.options).toEqual({ mode: 'c', size: 'b' });
  expect(find({ runtime: 'docker' }).skipped[0].text).toContain('needs the sim runtime');
});

it.each([
  ['"trials"', '<<<<<<<', 'JSON'],
  ['"format": 1', '"format": 2', 'newer than 1'],
  ['"trials": 3', '"trials": 0', '/trials'],
  ['"premises"', '"premisses"', 'unknown field'],
  ['"raft-kv"', '"renamed"', "has no system 'renamed'"],
  ['"register"', '"removed"', 'removed'],
  ['"options": {}', '"options": {"old": 1}', "no option 'old'"],
  ['"until": 900', '"until": 900000', '/spec/plan/0'],
])('refuses %s changed to %s', (from, to, message) => {
  const { edit, find } = saved();
  edit(from, to);
  for (const expected of [InputError, 'raft-kv-stale-read-', message])
    expect(find).toThrow(expected);
});

it('adapts a test to the nodes of a gate, and refuses one whose node is gone', () => {
  const kill = (...nodes) => ({
    ...plan[0],
    kind: 'kill',
    params: undefined,
    targets: { select: 'nodes', nodes },
  });
  const { registry, find } = saved({ nodes: 3, names: ['a', 'b', 'c'], plan: [kill('b', 'c')] });
  const deploy = (...names) => {
    const nodes = {
      default: names.length,
      minimum: names.length,
      isFixed: true,
      names: () => names,
    };
    registry.systems.set('raft-kv', { ...registry.systems.get('raft-kv'), nodes });
  };
  deploy('a', 'b', 'c', 'd');
  expect(find().regressions[0].spec.plan).toEqual([kill('b', 'c', 'd')]);
  const single = saved({ nodes: 3, names: ['a', 'b', 'x'], plan: [kill('x')] });
  single.registry.systems.set('raft-kv', registry.systems.get('raft-kv'));
  expect(single.find).toThrow('the plan names x, which the config no longer has');
});

it('keeps the declared groups', () => {
  const { registry, reproduction } = saved();
  const groups = [{ name: 'data', nodes: ['n1', 'n2'], voters: ['n1'] }];
  const spec = { ...reproduction.spec, keys: 77 };
  const { path } = saveRegression({ ...reproduction, spec, groups }, registry);
  expect(readRegression(path).groups).toEqual(groups);
});

it.each([{ options: { mode: 'b' } }, { keys: 77 }])('saves %j as another test', (changes) => {
  const { path, save } = saved();
  expect(save(changes).path).not.toBe(path);
});

it.each([
  [true, { size: 'b' }],
  [false, { mode: 'b', size: 'b' }],
])('saves no overriding option (gone: %s)', (isGone, expected) => {
  for (const isFile of [true, false]) {
    const storedOptions = { mode: 'b', size: 'b' };
    const { path, registry, reproduction } = saved({ options: storedOptions });
    const spec = { ...reproduction.spec, options: { mode: 'c', size: 'b' } };
    const regression = isFile ? readRegression(path) : undefined;
    const subject = {
      path,
      registry,
      regression,
      storedSpec: reproduction.spec,
      reproduction: { ...reproduction, spec },
    };
    saveResults(subject, null, { savesTest: true, isGone, note: () => undefined });
    expect(readRegression(path).spec.options).toEqual(expected);
  }
});

it('does not verify a bundled system in place of the one of a config', async () => {
  await expect(readSubject(saved().path, { id: null, config: null })).rejects.toThrow(
    'made with ordeal.yaml',
  );
});

it.each([
  ['process', undefined],
  ['sim', 'no image'],
])('is a limit of a campaign on %s that skips it', (runtimes, regressionObstacle) => {
  const { folder, registry } = saved();
  const path = join(folder, 'gate.yaml');
  const matrix = { systems: 'raft-kv', workloads: 'register', runtimes, seeds: 1 };
  writeFileSync(path, JSON.stringify({ name: 'gate', matrix }));
  const planWith = (more) =>
    planCampaign(readCampaignFile(path), { ...planContext('1', registry), ...more }).plan;
  const limited = planWith({ withRegressions: true, regressionObstacle });
  expect(summaryOf(limited, []).limits).toMatchObject([{ code: 'regression-skipped' }]);
  expect(limited.hash).toBe(planWith({}).hash);
});

it('is a limit of a recorded sweep', () => {
  const registry = { ...bundled, config: { path: 'runs/recorded.yaml', folder: saved().folder } };
  const chosen = { registry, system: { name: 'raft-kv' }, request: {} };
  expect(regressionsOfSweep({ chosen, runtime: { name: 'sim' } })).toMatchObject({
    regressions: [],
    skipped: [{ code: 'regression-skipped' }],
  });
});

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { InputError } from '../../../src/base/errors.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { SoftwareFiles } from '../../../src/software/files.ts';
import { findRegressions } from '../../../src/verify/find-regressions.ts';
import { readRegression } from '../../../src/verify/regression-file.ts';
import { saveRegression } from '../../../src/verify/save-regression.ts';
import { runSpec } from '../../support/run-spec.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const plan = [{ id: 'f1', kind: 'partition', at: 1, until: 900, params: { shape: 'leader' } }];
const options = ['mode', 'size', 'password', 'dir', 'url'].map((name) => ({ name, default: 'a' }));

function saved(parts = {}) {
  const folder = temporaryFolder('regressions');
  const systems = new Map([['raft-kv', { ...bundled.systems.get('raft-kv'), options }]]);
  const registry = { ...bundled, systems, config: { path: join(folder, 'ordeal.yaml') } };
  const finding = { signature: 'linearizable/nonlinearizable', id: 'stale-read' };
  const spec = runSpec({ plan, ...parts });
  const save = () => saveRegression({ finding, premises: [], measurements: [], spec }, registry);
  const { path, omitted } = save();
  const edit = (from, to) => writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
  const find = (target) =>
    findRegressions(registry, [{ system: 'raft-kv', runtime: 'sim', ...target }]);
  return { folder, path, omitted, save, edit, find };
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

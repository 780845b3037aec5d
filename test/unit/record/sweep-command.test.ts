// The input of `ordeal sweep -- COMMAND`, and the configs that it writes.

import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { loadConfig } from '../../../src/config/load-config.ts';
import { configText, readBaseSystem } from '../../../src/record/recorded-config.ts';
import { writeRegressions } from '../../../src/record/regressions.ts';
import { projectFolder } from '../../../src/registry/registry.ts';
import { runCommand } from '../../support/command-line.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const folder = temporaryFolder('record');
const app = { image: 'app', expose: [80] };

function write(name, value) {
  writeFileSync(join(folder, name), stringify(value));
  return join(folder, name);
}

const compose = write('compose.yaml', { services: { app, db: { image: 'postgres' } } });
const setup = write('setup.yaml', {
  systems: { shop: { compose: './compose.yaml', setup: [{ post: '/seed' }] } },
});

it.each([
  ["'no-such-program' was not found", ['--', 'no-such-program']],
  ["'TOKEN=…' was not found", ['--', 'TOKEN=secret', 'true']],
  ['too many arguments', ['npm', 'test']],
  ['--resume cannot be combined', ['--resume', 'latest', '--', 'true', '--help']],
  ['needs real ports', ['--runtime', 'sim', '--', 'true']],
  ['not a valid variable name', ['--url-variable', 'A=b', '--', 'true']],
  ['needs a command', ['--url-variable', 'A', '--', 'raft-kv']],
  ['needs a command', ['--url-variable', 'A', '--', compose]],
  ['found no Compose file', ['--', 'true']],
  ['cannot record a command for raft-kv', ['raft-kv', '--', 'true']],
  ['missing.yaml', [compose, '--known', 'missing.yaml', '--', 'true']],
  // Only a command makes a setup without actions valid. --known is checked after the config.
  ['missing.yaml', [setup, '--known', 'missing.yaml', '--', 'true']],
  ['missing.yaml', ['--config', setup, '--known', 'missing.yaml', '--', 'true']],
  ['setup cannot be used without actions', ['--config', setup, '--', 'shop']],
  ['database', [write('alone.yaml', { services: { app } }), '--', 'true']],
  ['is not a directory', [write('moved.yaml', { projectDirectory: 'no', systems: { a: {} } })]],
])('refuses with: %s', async (message, words) => {
  expect((await runCommand(['sweep', ...words])).failure.message).toContain(message);
});

it.each([
  [[53, 443, 8081, 80], 8081],
  [[8081, 53], undefined],
  [[443], undefined],
])('skips the ports of other protocols in %j', async (expose, port) => {
  const services = { app: { ...app, expose }, db: { image: 'postgres' } };
  const registry = await loadConfig(
    write(`ports-${expose[0]}.yaml`, { systems: { dns: { compose: { services } } } }),
  );
  const base = readBaseSystem({ registry, system: registry.systems.get('dns') });
  const text = configText(base, { add: { steps: [{ post: '/' }], reads: [{ get: '/' }] } });
  expect(parse(text).systems.dns.actions.add).toEqual({
    steps: [{ post: '/', port }],
    reads: [{ get: '/', port }],
  });
});

it('writes configs that keep the setup, paths and .env of the project', async () => {
  writeFileSync(join(folder, '.env'), 'SETUP_KEY=from-file');
  const kept = {
    compose: './compose.yaml',
    setup: [{ post: '/seed', session: true }],
    session: { headers: { key: `\${SETUP_KEY}` } },
  };
  const rules = { actions: { a: { post: '/' } }, checks: { b: { noRows: 'always', get: '/' } } };
  const registry = await loadConfig(
    write('ordeal.yaml', { systems: { shop: { ...kept, ...rules } } }),
  );
  const base = readBaseSystem({ registry, system: registry.systems.get('shop') });
  const directory = join(folder, 'runs/shop/sweep');
  mkdirSync(join(directory, 'run-2'), { recursive: true });
  symlinkSync(directory, join(folder, 'runs/latest'));
  const actions = { pay: { steps: [{ post: '/pay' }] }, ship: { post: '/ship' } };
  writeFileSync(join(directory, 'recorded.yaml'), configText(base, actions, directory));

  const recorded = await loadConfig(join(folder, 'runs/latest/recorded.yaml'));
  expect(projectFolder(recorded)).toBe(folder);
  expect(recorded.systems.get('shop').variables()[0].value).toBe('from-file');

  write('runs/latest/run-2/plan.json', []);
  const violations = [{ run: 'run-2', isConfirmed: true, damage: { action: 'pay' } }];
  const [path] = writeRegressions(
    { directory, results: { system: 'shop', violations } },
    () => 'run',
  );
  const pay = { steps: [{ post: '/pay', session: false }] };
  expect(parse(readFileSync(path, 'utf8'))).toEqual({
    systems: { shop: { ...kept, nodes: ['app', 'db'], clientServices: ['app'], actions: { pay } } },
  });
});

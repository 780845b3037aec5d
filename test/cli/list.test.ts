import { describe, expect, it } from 'vitest';
import { systems } from '../../systems/index.ts';
import { projectWith } from '../support/project-files.ts';
import { ordeal, startOrdeal } from './support/ordeal.ts';

describe('ordeal list', () => {
  it('names everything that the registries have', async () => {
    const { exitCode, stdout, stderr } = await ordeal(['list']);
    expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: '' });
    for (const heading of ['Systems', 'Workloads', 'Nemeses', 'Bugs', 'Checkers']) {
      expect(stdout).toMatch(new RegExp(`^${heading}$`, 'm'));
    }
    for (const system of systems.values()) {
      expect(stdout).toContain(system.summary);
      for (const bug of system.bugs) expect(stdout).toContain(`  ${bug.name}`);
    }
  });

  it('gives one list, as JSON where that is asked for', async () => {
    const { exitCode, stdout } = await ordeal(['list', 'bugs', '--json']);
    expect(exitCode).toBe(0);
    const { bugs, ...others } = JSON.parse(stdout) as { bugs: { name: string }[] };
    expect(others).toEqual({});
    const names = [...systems.values()].flatMap((system) => system.bugs.map((bug) => bug.name));
    expect(bugs.map((bug) => bug.name)).toEqual(names);
  });

  it('includes the systems of the nearest config, with their moments', async () => {
    const folder = projectWith({
      'ordeal.config.mjs': `console.log('loading'); export default { systems: [{
        name: 'my-store',
        node: () => ({ run: { kind: 'command', path: 'store' }, ports: { http: 80 } }),
        moments: [{ name: 'election', summary: 'a node leads', event: 'logs elected' }],
      }] };`,
    });
    const all = await startOrdeal(['list', 'systems'], {}, folder);
    expect(all.stdout).toMatch(/my-store.*raft-kv/s);
    expect(all.stdout).not.toContain('loading');
    const one = await startOrdeal(['list', 'systems', 'my-store'], {}, folder);
    expect(one.stdout).toContain('moments: election (a node leads)');
  });

  it('reports a broken config, and still lists the bundled systems', async () => {
    const folder = projectWith({ 'ordeal.yaml': 'systems: 3' });
    const { exitCode, stdout, stderr } = await startOrdeal(['list', 'systems'], {}, folder);
    expect(stderr).toContain('your config is not listed: ordeal.yaml:1');
    expect([exitCode, stdout]).toEqual([0, expect.stringContaining('raft-kv')]);
  });

  it('does not mind a reader that has gone away', async () => {
    const { execa } = await import('execa');
    const { exitCode } = await execa('bash', [
      '-c',
      `${process.execPath} --import tsx src/cli/main.ts list | head -1; exit \${PIPESTATUS[0]}`,
    ]);
    expect(exitCode).toBe(0);
  });
});

describe('ordeal doctor', () => {
  it('says what this machine can do, and the remedy for what it cannot', async () => {
    const { exitCode, stdout } = await ordeal(['doctor', '--json']);
    const { checks } = JSON.parse(stdout) as {
      checks: { name: string; state: string; text: string; remedy?: string }[];
    };
    expect(exitCode).toBe(0);
    expect(checks.map((check) => check.name)).toContain('Node.js');
    for (const check of checks) {
      expect(check.text).not.toBe('');
      expect(check.remedy === undefined).toBe(check.state === 'ok');
    }
  });
});

it.each([{}, { type: 'commonjs' }, { type: 'module' }])(
  'loads a config with any TypeScript syntax, in a project with %j',
  async (manifest) => {
    const folder = projectWith({
      'package.json': JSON.stringify(manifest),
      'names.ts': `export enum Name { Store = 'own-store' }\nexport interface Unused {}`,
      'define.mjs': `export { defineSystem } from 'ordeal';`,
      'ordeal.config.ts': `import { command, defineConfig, httpClient } from 'ordeal';
import { defineSystem } from './define.mjs';
import { Name, Unused } from './names';
const client = httpClient({ set: { add: { post: '/{key}/{value}' }, read: { get: '/{key}' } } });
const node = () => ({ run: command('true'), ports: { http: 80 } });
export default defineConfig({ systems: [defineSystem({ name: Name.Store, node, client, workloads: ['set'] })] });`,
    });
    const { exitCode, stdout, stderr } = await startOrdeal(['list', 'systems'], {}, folder);
    expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: '' });
    expect(stdout).toContain('own-store');
  },
);

// A server that is a program of this machine, from the config file to the verdict: faults with
// their evidence, as root and as an ordinary user, and nothing left however a run ends.

import { chownSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, it } from 'vitest';
import { findPrivilege } from '../../src/runtime/process/privilege.ts';
import { expectCorrectRun } from '../support/correct-run.ts';
import { root } from '../support/imports.ts';
import { cannotTest } from '../support/requirements.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { entry } from './support/ordeal.ts';
import { processesNaming } from './support/processes.ts';

const NOBODY = 65_534;
const isRoot = process.getuid?.() === 0;
const privilege = await findPrivilege();
const users = {
  root: { prefix: [], can: isRoot && privilege.kind === 'here' },
  'an ordinary user': {
    prefix: isRoot ? ['setpriv', `--reuid=${NOBODY}`, `--regid=${NOBODY}`, '--clear-groups'] : [],
    can: await allowsOrdinaryUsers(),
  },
} as const;

/** Only what is built can be run by everybody. */
async function allowsOrdinaryUsers(): Promise<boolean> {
  if (!isRoot) return privilege.kind === 'inside';
  const words = [
    `--reuid=${NOBODY}`,
    `--regid=${NOBODY}`,
    '--clear-groups',
    'unshare',
    '-Urn',
    'true',
  ];
  return entry.length === 1 && (await execa('setpriv', words, { reject: false })).exitCode === 0;
}

for (const [who, { can }] of Object.entries(users)) {
  if (can) continue;
  const remedy = 'run npm run build, allow user namespaces, and run the tests as root';
  cannotTest(`servers as ${who}`, 'not allowed here, or not built', remedy);
}

let folder: string;
/** Where nodes keep their data. */
let temporary: string;

beforeEach(() => {
  folder = temporaryFolder('servers');
  temporary = join(folder, 'tmp');
  mkdirSync(temporary);
  writeFileSync(join(folder, 'ordeal.config.mjs'), CONFIG);
  if (isRoot) for (const path of [folder, temporary]) chownSync(path, NOBODY, NOBODY);
});

const CONFIG = `
import { command, defineConfig, defineSystem, fail, ok } from 'ordeal';
const program = command(${JSON.stringify(process.execPath)});
const ask = async (url, body, signal) => {
  const response = await fetch(url('client'), { method: 'POST', body: JSON.stringify(body), signal });
  if (!response.ok) throw new Error(await response.text());
  return await response.json();
};
const store = defineSystem({
  name: 'tiny-store',
  node: ({ id, host, data }) => ({
    run: program,
    args: [${JSON.stringify(join(root, 'test/cli/fixtures/tiny-store.mjs'))}, data('store'), host('n1'), id === 'n1' ? 'own' : 'other'],
    ports: { client: 8080 },
    sidecars: { idler: { run: program, args: ['-e', 'setInterval(() => undefined, 1_000)'] } },
  }),
  nemeses: [{
    name: 'look',
    inject: (node) => node.exec(['sh', '-c', 'echo seen by $(id -u)']),
    evidence: async (node) => (await node.exec(['echo', 'yes'])) === 'yes\\n',
  }],
  workloads: ['register'],
  client: ({ url }) => ({
    register: {
      read: async (key, { signal }) => (await ask(url, { key }, signal)).value,
      write: async (key, to, { signal }) => void (await ask(url, { key, to }, signal)),
      cas: async (key, [from, to], { signal }) =>
        (await ask(url, { key, from, to }, signal)).refused ? fail('precondition') : ok(),
    },
  }),
});
export default defineConfig({ systems: [store] });
`;

/** Something that the definition does itself. */
const own = (id: string, name: string, at: number) => ({
  ...{ id, kind: 'own', at, until: 5_800, params: { name, value: null } },
  targets: { select: 'nodes', nodes: ['n3'] },
});

const PLAN = [
  {
    ...{ id: 'f1', kind: 'partition', at: 300, until: 1_800 },
    params: { shape: 'links', cut: [{ from: 'n1', to: 'n2' }] },
  },
  { id: 'f2', kind: 'kill', at: 2_300, until: 3_300, targets: { select: 'nodes', nodes: ['n1'] } },
  { id: 'f3', kind: 'pause', at: 3_800, until: 4_800, targets: { select: 'nodes', nodes: ['n2'] } },
  own('f4', 'kill-idler', 5_000),
  own('f5', 'look', 5_200),
  {
    id: 'f6',
    kind: 'connection',
    at: 5_200,
    until: 5_800,
    params: { links: 'services', effect: { type: 'lost-reply' }, percent: 100 },
  },
];

/** What is in the temporary folder, but for what runs the sources. */
function filesLeft(): readonly string[] {
  return readdirSync(temporary).filter((name) => !name.startsWith('tsx-'));
}

function startRun(prefix: readonly string[]) {
  const plan = join(folder, 'plan.json');
  writeFileSync(plan, JSON.stringify(PLAN));
  const [first = '', ...words] = [
    ...[...prefix, process.execPath, ...entry, 'run', 'tiny-store', '--runtime', 'process'],
    ...['--config', join(folder, 'ordeal.config.mjs'), '--out', join(folder, 'runs')],
    ...['--plan', plan, '--time-limit', '6s', '--json'],
  ];
  const env = { PATH: process.env['PATH'] ?? '', TMPDIR: temporary };
  return execa(first, words, { env, extendEnv: false, reject: false, stdin: 'ignore' });
}

describe.each(Object.entries(users))('servers of %s', (_, { prefix, can }) => {
  it.runIf(can)('bear faults that leave evidence, and nothing stays behind', async () => {
    const { exitCode, stdout, stderr } = await startRun(prefix);
    const { results } = JSON.parse(stdout);
    const byId = (a, b) => a.id.localeCompare(b.id);
    const evidence = results.faults
      .sort(byId)
      .map((fault: { id: string; evidence: object }) => fault.evidence);
    expect(evidence, stderr).toMatchObject([
      { effective: true, mechanism: expect.stringMatching(/^iptables .*, acknowledgements too$/) },
      { effective: true, summary: 'n1 down' },
      { effective: true, summary: 'n2 paused' },
      { effective: true, summary: 'n3 done' },
      {
        effective: true,
        summary: 'n3 shows it',
        measurements: { n3: expect.stringMatching(/^seen by [1-9]/) },
      },
      { effective: true, summary: expect.stringMatching(/^reply lost in \d+ .* → n1/) },
    ]);
    expect(results.services.links).toMatchObject([
      { from: 'n2', to: 'n1', ports: [8080] },
      { from: 'n3', to: 'n1', ports: [8080] },
    ]);
    expectCorrectRun({ exitCode, stdout, stderr }, join(folder, 'runs'));
    expect(processesNaming(temporary, undefined)).toEqual([]);
    expect(filesLeft()).toEqual([]);
  });

  it.runIf(can)('end with a harness that is killed while they are paused', async () => {
    const run = startRun(prefix);
    await new Promise<void>((resolve) => {
      run.stderr.on('data', (chunk) => {
        if (/^fault {2}f3 pause/m.test(String(chunk))) resolve();
      });
      run.finally(resolve);
    });
    expect(processesNaming(temporary, undefined)).not.toEqual([]);
    run.kill('SIGKILL');
    await run;
    // A test that waits for ever fails.
    const left = () => [...filesLeft(), ...processesNaming(temporary, undefined)];
    while (left().length > 0) await new Promise((next) => setTimeout(next, 20));
  });
});

// Services of a Compose file as nodes: from the file alone to a verdict, with what stands beside
// them, and without a trace of what is secret.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { expectCorrectRun } from '../support/correct-run.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { describeWithEngine, engine } from './support/engine.ts';

const SECRET = 'nobody-else-may-read-this';

const stack = (image: string): string => `
x-etcd: &etcd
  image: ${image}
  environment: &environment
    ETCD_DATA_DIR: /data
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_INITIAL_CLUSTER: kv_1=http://kv_1:2380,kv_2=http://kv_2:2380
  env_file: secret.env
  secrets: [token]
  expose: [2379]
  restart: always
  user: root
services:
${['kv_1', 'kv_2']
  .map(
    (name) => `  ${name}:
    <<: *etcd
    depends_on: { prepare: { condition: service_completed_successfully } }
    volumes: ["${name}:/data"]
    environment:
      <<: *environment
      ETCD_NAME: ${name}
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://${name}:2380
      ETCD_ADVERTISE_CLIENT_URLS: http://${name}:2379
`,
  )
  .join('')}
  prepare:
    build: .
    entrypoint: /bin/sh -c 'test -r /run/secrets/token && test -r /built/own.txt'
    secrets: [token]
secrets: { token: { file: ./token.txt } }
volumes: { kv_1: , kv_2: }
`;

describeWithEngine('a Compose file', () => {
  const folder = { path: '' };
  const type = (...words: string[]) =>
    startOrdeal(words, { DOCKER_HOST: engine().address }, folder.path);

  beforeAll(async () => {
    folder.path = temporaryFolder('compose');
    const { stdout } = await type('images', 'build', 'etcd', '--json');
    const [{ name }] = JSON.parse(stdout).images;
    writeFileSync(join(folder.path, 'compose.yaml'), stack(name));
    writeFileSync(join(folder.path, 'Dockerfile'), `FROM ${name}\nCOPY . /built/\n`);
    writeFileSync(join(folder.path, '.dockerignore'), '*\n!own.txt\n');
    writeFileSync(join(folder.path, 'own.txt'), 'what is built in');
    writeFileSync(join(folder.path, 'secret.env'), `PASSWORD=${SECRET}\n`);
    writeFileSync(join(folder.path, 'token.txt'), SECRET);
  });

  it('is a system, whose nodes come back after faults', async () => {
    const { exitCode, stdout, stderr } = await type('run', './compose.yaml', '--time-limit', '4s');
    expectCorrectRun({ exitCode, stdout, stderr }, join(folder.path, 'runs'));
    expect(stdout).toContain('whether all health checks succeed again after faults');
  });

  it('has a config written for it', async () => {
    const { stdout } = await type('init');
    expect(stdout).toContain('Found compose.yaml with kv_1, kv_2; wrote ordeal.yaml.');
    const run = await type('run', '--time-limit', '2s', '--nemesis', 'kill');
    expect(run.exitCode, run.stdout + run.stderr).toBe(0);
  });

  nightlyTest('can be tried out with a client', async () => {
    const config = 'systems: { store: { compose: ./compose.yaml, client: etcd } }';
    writeFileSync(join(folder.path, 'ordeal.yaml'), config);
    const { stdout, stderr } = await type('validate', '--json');
    const { findings } = JSON.parse(stdout || '{}');
    const states = Object.fromEntries(
      (findings ?? []).map(({ what, state }: Record<string, string>) => [what, state]),
    );
    expect(states, stderr + stdout).toMatchObject({
      ...{ start: 'works', logs: 'works', 'register.write': 'works', 'fault kill': 'works' },
      'fault clock': 'works',
    });
  });

  it('leaves nothing of its secrets in what is stored', () => {
    const files = readdirSync(join(folder.path, 'runs'), { recursive: true, withFileTypes: true });
    const stored = files
      .filter((file) => file.isFile())
      .map((file) => join(file.parentPath, file.name));
    expect(stored.length).toBeGreaterThan(10);
    expect(stored.filter((path) => readFileSync(path, 'utf8').includes(SECRET))).toEqual([]);
  });
});

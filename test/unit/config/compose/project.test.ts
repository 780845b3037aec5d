// Projects on disk: the boundary of the project, lists of problems, secrets in messages, and the
// ways to name several files and to leave services out.

import { readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { failureLines } from '../../../../src/cli/failure.ts';
import { openProject } from '../../../../src/config/compose/open-project.ts';
import { credentialsOf } from '../../../../src/config/compose/recognize/logins.ts';
import { compose } from '../../../../src/config/define.ts';
import { draftConfig } from '../../../../src/config/draft-config.ts';
import { loadConfig, registryOf } from '../../../../src/config/load-config.ts';
import { openRegistry, registryFor } from '../../../../src/registry/open.ts';
import { sourceOf } from '../../../../src/registry/registry.ts';
import { usualNodes } from '../../../../src/system/node-names.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { writeFiles } from './differential/cases.ts';

/** A project beside the folder `outside`, to which its link `link` leads. */
function project(text: string, files = {}) {
  const top = realpathSync(temporaryFolder('project'));
  const folder = join(top, 'project');
  writeFiles(join(top, 'outside'), {
    file: 'A=1',
    'c.yaml': 'services: { b: { image: b } }',
    Dockerfile: '',
  });
  writeFiles(folder, { 'compose.yaml': text, ...files });
  symlinkSync('../outside', join(folder, 'link'));
  const path = join(folder, 'compose.yaml');
  const open = (choices = {}) => openProject(path, choices);
  const mounts = (name = 'a') => open().services.get(name).process.container.mounts;
  return { top, folder, path, open, mounts };
}

const service = (fields: string, top = '') => `services: { a: { image: a, ${fields} } }\n${top}`;

function errorOf(action: () => unknown) {
  try {
    action();
  } catch (error) {
    return error;
  }
  throw new Error('expected an error');
}

describe.each([
  ['../outside', 'is outside of the project'],
  ['./link', 'resolves to a path outside of the project'],
])('a path through %s', (way, message) => {
  it.each([
    service('volumes: ["WAY/file:/f:ro"]'),
    service('volumes: ["WAY/file:/f"]'),
    service('env_file: WAY/file'),
    service('env_file: [{ path: WAY/file, required: false }]'),
    service('build: WAY'),
    service('build: { dockerfile: WAY/Dockerfile }'),
    service('extends: { file: WAY/c.yaml, service: b }'),
    service('secrets: [s]', 'secrets: { s: { file: WAY/file } }'),
    service('', 'include: [WAY/c.yaml]'),
    service('', 'include: [{ path: in.yaml, env_file: WAY/file }]'),
    service('', 'include: [{ path: in.yaml, project_directory: WAY }]'),
  ])('is refused in %j', (text) => {
    expect(project(text.replace('WAY', way), { 'in.yaml': '' }).open).toThrow(message);
  });

  it('to a folder becomes an empty volume, shared by the services that name it', () => {
    const { mounts } = project(`services:
      a: { image: a, volumes: ["${way}:/d", "${way}/new:/n"] }
      b: { image: a, volumes: ["../outside:/d:ro"] }`);
    const [{ volume }, other] = mounts();
    expect(other).toEqual({
      target: '/n',
      volume: expect.not.stringMatching(volume),
      isReadOnly: false,
    });
    expect(mounts('b')).toEqual([{ target: '/d', volume, isReadOnly: true }]);
  });
});

it.each(['.env', 'compose.override.yaml'])('refuses a %s that links out of the project', (name) => {
  const { folder, open } = project(service(''));
  symlinkSync('../outside/file', join(folder, name));
  expect(open).toThrow(`${name} resolves to a path outside of the project`);
});

it('does not copy through a dangling link that leads out', () => {
  const { folder, mounts } = project(service('volumes: ["./dangling/data:/d"]'));
  symlinkSync('../not-yet', join(folder, 'dangling'));
  expect(mounts()).toEqual([{ target: '/d', volume: expect.any(String), isReadOnly: false }]);
});

it("takes the config's folder as the project if it contains the Compose file", () => {
  const { top, open } = project(service('env_file: ../outside/file'));
  expect(open({ root: top }).services.get('a').process.env).toEqual({ A: '1' });
  expect(() => open({ root: join(top, 'outside') })).toThrow('is outside of the project');
});

it('finds mounts from $PWD when it is started in another folder', () => {
  const { folder, mounts } = project(service('volumes: ["$PWD/conf:/conf"]'), { 'conf/f': '' });
  expect(mounts()).toMatchObject([{ copyOf: join(folder, 'conf') }]);
});

it('shows a read-only mount what another service writes', () => {
  const { folder, mounts } = project(
    `services:
      writer: { image: a, volumes: ["./shared/out:/out"] }
      a: { image: a, volumes: ["./shared:/above:ro", "./shared/out/f:/f:ro", "./conf:/conf:ro", "./new:/new:ro"] }
      b: { image: a, volumes: ["./conf:/conf:ro", /conf/cache] }`,
    { 'shared/out/f': '', 'conf/f': '' },
  );
  expect(mounts()).toEqual([
    { target: '/above', copyOf: join(folder, 'shared'), isReadOnly: true },
    { target: '/f', copyOf: join(folder, 'shared/out/f'), isReadOnly: true },
    { target: '/conf', path: join(folder, 'conf'), isReadOnly: true },
    { target: '/new', copyOf: join(folder, 'new'), isReadOnly: true },
  ]);
  expect(mounts('b')[0]).toEqual({
    target: '/conf',
    copyOf: join(folder, 'conf'),
    isReadOnly: true,
  });
});

it('names the files of an include cycle, and the services of an extends cycle', () => {
  const included = project(service('', 'include: [b.yaml]'), {
    'b.yaml': 'include: [./compose.yaml]',
  });
  expect(included.open).toThrow(
    /b.yaml:1:11: include cycle: \S*compose.yaml -> \S*b.yaml -> \S*compose.yaml$/,
  );
  const extended = project(service('extends: { file: b.yaml, service: b }'), {
    'b.yaml': 'services: { b: { extends: { file: compose.yaml, service: a } } }',
  });
  expect(extended.open).toThrow(/extends cycle: a \S+ -> b \S+ -> a \S+$/);
});

it('lists all problems, each in the file that has it', () => {
  const { folder, open } = project(
    `services:
  a: { image: a, privileged: true, ports: [x, y] }
  b: { image: b, env_file: none.env }`,
    { 'compose.override.yaml': 'services:\n  b: { network_mode: host, shm_size: big }' },
  );
  const lines = failureLines(errorOf(open)).map((line) => line.at(-1).replace(` ${folder}/`, ''));
  expect(lines.join('\n').match(/^compose\S+ \S+/gm)).toEqual([
    'compose.override.yaml:2:8: b',
    'compose.override.yaml:2:38: shm_size:',
    'compose.yaml:2:18: a',
    'compose.yaml:2:44: ports:',
    'compose.yaml:2:47: ports:',
    'compose.yaml:3:28: none.env',
  ]);
  expect(lines.at(-1)).toContain('ordeal init --without a,b');
});

it.each([
  service(
    'ports: [$PW], shm_size: $PW, init: $PW, scale: $PW, cap_add: [$PW], volumes: ["$PW:/d"]',
  ),
  service('network_mode: $PW, env_file: $PW, extra_hosts: [$PW], secrets: [$PW], build: $PW'),
  service('environment: { A: [hunter2], B: { c: hunter2 } }, command: "x \'hunter2"'),
  service('environment: [{ A: hunter2 }], healthcheck: { test: [hunter2] }'),
  service('environment: A=hunter2, A=hunter2'),
  service('environment: { A: *hunter2 }'),
  service(`environment: { A: "hunter2\${" }`),
  // biome-ignore lint/suspicious/noTemplateCurlyInString: this is Compose's syntax.
  service('environment: { A: "${UNSET:?not $PW}" }'),
  service('env_file: bad.env'),
])('shows no secret in the error for %j', (text) => {
  const error = errorOf(project(text, { '.env': 'PW=hunter2', 'bad.env': 'A="hunter2' }).open);
  expect(error.message).toMatch(/compose.yaml:1:\d+: /);
  expect(JSON.stringify(failureLines(error))).not.toContain('hunter2');
});

it('shows no secret in notes', () => {
  const text = service(
    'environment: [A=x$hunter2], volumes: ["/$PW:/a", "./$PW:/b"], command: a $PW; b',
  );
  const { notes } = project(text, { '.env': 'PW=hunter2' }).open();
  expect(notes).toHaveLength(4);
  expect(notes.join()).not.toContain('hunter2');
});

it.each([
  ['volumes: ["./pw:/run/secrets/pw"]', ''],
  ['secrets: [pw]', 'secrets: { pw: { environment: PW } }'],
])('gives a ready client the password from %s', (fields, top) => {
  const text = service(`environment: [POSTGRES_PASSWORD_FILE=/run/secrets/pw], ${fields}`, top);
  const { services } = project(text, { '.env': 'PW=hunter2', pw: 'hunter2\n' }).open();
  expect(credentialsOf('postgresql', services.get('a'))).toMatchObject({ password: 'hunter2' });
});

describe('configs', () => {
  const text = `services:
    a: { image: a, expose: [80], depends_on: [proxy], links: [proxy] }
    proxy: { image: p, privileged: true, user: "\${UNSET:?}" }`;
  const files = {
    'more.yaml':
      'services: { proxy: !reset , b: { image: a }, a: { depends_on: !reset , links: !reset } }',
  };
  const nodesOf = ({ systems }) => usualNodes([...systems.values()][0].nodes);

  it('leave out a service, its problems and the dependencies on it', async () => {
    const { folder, open } = project(text);
    expect(open({ without: ['proxy'] }).services.get('a').after).toEqual([]);
    expect(() => open({ without: ['prox'] })).toThrow('without: unknown service prox');
    const draft = await draftConfig(folder, async () => 80, ['proxy']);
    writeFileSync(join(folder, draft.name), draft.text);
    expect(nodesOf(await loadConfig(join(folder, draft.name)))).toEqual(['a']);
  });

  it('keep the host names of services that are left out', () => {
    const { open } = project(`services:
  a: { image: a }
  b: { image: a, container_name: bee, networks: { default: { aliases: [sink] } } }
  c: { image: a, profiles: [debug], hostname: sea }
  d: { image: a, deploy: { replicas: 0 } }`);
    expect(open({ without: ['b'] }).absentHosts).toEqual(['b', 'bee', 'sink', 'c', 'sea', 'd']);
  });

  it('merge a list of files in ordeal.yaml and in compose()', async () => {
    const config = 'systems: { s: { compose: [compose.yaml, more.yaml] } }';
    const path = join(project(text, { ...files, 'ordeal.yaml': config }).folder, 'ordeal.yaml');
    expect(nodesOf(await loadConfig(path))).toEqual(['a', 'b']);
    const systems = [{ name: 's', node: compose(['compose.yaml', 'more.yaml']) }];
    expect(nodesOf(registryOf({ systems }, { path, text: readFileSync(path, 'utf8') }))).toEqual([
      'a',
      'b',
    ]);
  });

  it('merge the files of the command line, in worker threads too', async () => {
    const { folder, path } = project(text, files);
    const registry = await registryFor([`${path},${join(folder, 'more.yaml')}`], null);
    expect(nodesOf(registry)).toEqual(['a', 'b']);
    expect(nodesOf(await openRegistry(sourceOf(registry)))).toEqual(['a', 'b']);
  });
});

it.each([
  ['', 'linux/s390x'],
  ['platform: linux/arm64', 'linux/arm64'],
])(
  'DOCKER_DEFAULT_PLATFORM in .env gives a service with "%s" the platform %s',
  (fields, expected) => {
    vi.stubEnv('DOCKER_DEFAULT_PLATFORM', undefined);
    onTestFinished(() => void vi.unstubAllEnvs());
    const { open } = project(service(fields), { '.env': 'DOCKER_DEFAULT_PLATFORM=linux/s390x' });
    expect(open().services.get('a').process.container.platform).toBe(expected);
  },
);

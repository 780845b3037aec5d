// Less common fields that decide whether or how a service starts.

import { expect, it } from 'vitest';
import { composedNodes } from '../../../../src/config/compose/composed-nodes.ts';
import { readProject } from '../../../../src/config/compose/read-project.ts';
import { createTerminalDecoder } from '../../../../src/runtime/docker/containers/terminal-output.ts';
import { buildFlags } from '../../../../src/runtime/docker/images/build-settings.ts';
import { LocatedFile } from '../../../../src/yaml/located-file.ts';
import { projectWith } from '../../../support/project-files.ts';

const folder = projectWith({ Dockerfile: 'FROM scratch', key: '' });

function read(services: string, top = '') {
  const file = new LocatedFile(
    'compose.yaml',
    `services: { ${services.replaceAll('\n', '')} }\n${top}`,
  );
  const project = readProject({ file, folder, environment: {} });
  const processes = [...project.services.values()].map(({ process }) => process);
  const containers = processes.map(({ container }) => container);
  return { project, processes, containers, notes: project.notes.join('\n') };
}

it.each([
  ['tty: true, stdin_open: true', { hasTerminal: true, hasOpenStdin: true }],
  ['group_add: [mail, 44], domainname: a.test', { groups: ['mail', '44'], domainName: 'a.test' }],
  ['mac_address: 02-42-AC-11-00-02', { macAddress: '02:42:ac:11:00:02' }],
  ['networks: { n: { mac_address: 0242.ac11.0002 } }', { macAddress: '02:42:ac:11:00:02' }],
  ['pull_policy: never', { isNeverPulled: true }],
  ['volumes: ["data:/d:nocopy"]', { mounts: [{ volume: 'data', startsEmpty: true }] }],
  ['volumes: [{ target: /d, volume: { nocopy: true } }]', { mounts: [{ startsEmpty: true }] }],
  ['configs: [{ source: c, uid: "7", gid: 8 }]', { fileAccess: { '/c': { uid: 7, gid: 8 } } }],
  ...['0550', '0o550', '360', '"550"', '"0550"'].map((mode) => [
    `configs: [{ source: c, mode: ${mode} }]`,
    { fileAccess: { '/c': { mode: 0o550 } } },
  ]),
])('applies %s', (fields, settings) => {
  const top = 'volumes: { data: }\nconfigs: { c: { content: x } }';
  expect(read(`a: { image: a, ${fields} }`, top)).toMatchObject({
    containers: [settings],
    notes: '',
  });
});

it.each([
  ['dns: 192.0.2.1, dns_opt: ["ndots:5"]', 'resolver', 'not the ipv4_address of a service'],
  ['scale: 2, mac_address: 02-42-ac-11-00-02', 'macAddress', 'two containers'],
  ['secrets: [{ source: s, mode: 0400 }]', 'fileAccess', 'a mounted file keeps its owner'],
  ['pull_policy: always', 'isNeverPulled', 'update it with docker pull'],
  ['command: psql, tty: true', 'hasTerminal', 'a looks like a job'],
])('explains why it ignores %s', (fields, setting, reason) => {
  const { containers, notes } = read(`a: { image: a, ${fields} }`, 'secrets: { s: { file: key } }');
  expect(containers[0][setting]).toBeFalsy();
  expect(notes).toContain(reason);
});

it.each([
  ['mac_address: 02-42', 'mac_address: expected an address'],
  ['configs: [{ source: c, mode: rwx }]', 'mode: expected an octal mode'],
  ['configs: [{ source: c, uid: root }]', 'uid: expected an integer'],
])('refuses %s', (fields, message) => {
  expect(() => read(`a: { image: a, ${fields} }`, 'configs: { c: { content: x } }')).toThrow(
    message,
  );
});

it('pulls an image if any of its services allows that', () => {
  const { containers } = read('a: { image: a, pull_policy: never }, b: { image: "a:latest" }');
  expect(containers[0].isNeverPulled).toBeUndefined();
});

it.each(['tag: v1', 'image: old'])('may pull the image of a version with %s', (fields) => {
  const services = 'a: { image: a, build: ., pull_policy: never }';
  const file = new LocatedFile('compose.yaml', `services: { ${services} }`);
  const config = new LocatedFile('ordeal.yaml', `services: { a: { ${fields} } }`);
  const version = { file: config, path: ['services'], folder };
  const project = readProject({ file, folder, environment: {}, version });
  const { sources, container } = project.services.get('a').process;
  expect(sources).toMatchObject([{ kind: 'image' }]);
  expect(container.isNeverPulled).toBeUndefined();
});

it.each(['external: true', 'driver_opts: { type: nfs }'])(
  "keeps the image's files and owner in place of a volume with %s",
  (fields) => {
    const top = `volumes: { data: { ${fields} } }`;
    const { containers, notes } = read('a: { image: a, volumes: ["data:/d:nocopy"] }', top);
    expect(containers[0].mounts).toEqual([{ target: '/d', volume: 'data', isReadOnly: false }]);
    expect(notes).toContain('nocopy is ignored');
  },
);

it('uses a name server of the project', () => {
  const { containers } = read(`
    a: { image: a, dns: [10.5.0.2, 192.0.2.1], dns_search: consul, dns_opt: [use-vc] },
    names: { image: b, networks: { n: { ipv4_address: 10.5.0.2 } } }`);
  expect(containers[0].resolver).toEqual({
    servers: ['10.5.0.2'],
    search: ['consul'],
    options: ['use-vc'],
  });
});

it('adds the host names that Compose implies, but takes none from its owner', () => {
  const { project } = read(
    `
    app: { image: a, dns_search: lan, external_links: ["main:sql"], command: "run shop-kv-2:80 db.shop_default" },
    db: { image: b, container_name: main, networks: { default: { aliases: [orders.lan, app.lan] } } },
    kv: { image: c, scale: 2 }`,
    'name: shop',
  );
  const { implementation } = composedNodes(
    { path: 'ordeal.yaml', text: '' },
    { compose: project },
    { name: 'shop' },
  );
  expect(
    ['db', 'kv-1', 'kv-2'].map((id) => implementation.node({ id, options: {} }).aliases),
  ).toEqual([
    ['db', 'orders.lan', 'app.lan', 'main', 'db.shop_default', 'sql', 'orders'],
    ['kv'],
    ['kv', 'shop-kv-2'],
  ]);
});

it('builds with its settings, also for a service that names one of its tags', () => {
  const { processes } = read(`
    a: { build: { tags: [t], extra_hosts: { m: 192.0.2.1 }, network: none, shm_size: 1k, ulimits: { nofile: 99 } } },
    b: { image: t }`);
  expect(buildFlags(processes[1].sources[0].settings)).toEqual([
    '--add-host=m:192.0.2.1',
    '--ulimit=nofile=99:99',
    '--shm-size=1024',
    '--network=none',
  ]);
});

it('gives a build no access to the host', () => {
  const { processes, notes } = read(
    'a: { build: { network: host, extra_hosts: [h=host-gateway] } }',
  );
  expect(processes[0].sources[0].settings).toBeUndefined();
  expect(notes).toMatch(/host-gateway in a build is ignored.*\n.*build.network is ignored/);
});

it("turns a terminal's output into plain lines, wherever a chunk ends", () => {
  const output = Buffer.from('50%\r\x1b[1;31mpanic:\x1b[0m café\r\nend\r\n');
  for (let end = 0; end < output.length; end++) {
    const decode = createTerminalDecoder();
    const text = decode(output.subarray(0, end)) + decode(output.subarray(end));
    expect(text.split(/\n+/)).toEqual(['50%', 'panic: café', 'end', '']);
  }
});

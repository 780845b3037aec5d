// Every word of the Compose specification that Ordeal knows, with what it comes to; and what is
// refused, with its line.

import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readProject } from '../../../../src/config/compose/read-project.ts';
import type { ComposeProject } from '../../../../src/config/compose/types.ts';
import { LocatedFile } from '../../../../src/yaml/located-file.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const environment = { VERSION: '7', FROM_HERE: 'passed on' };
const folder = temporaryFolder('compose');
writeFileSync(join(folder, 'store.env'), "A=1\nB='$VERSION'\nC=$VERSION\n");
writeFileSync(join(folder, 'init.sql'), '');
writeFileSync(join(folder, 'password.txt'), 'secret');
writeFileSync(join(folder, 'Dockerfile'), 'FROM scratch\nEXPOSE 8080 9000/udp 9100/tcp\n');
mkdirSync(join(folder, 'app'));
writeFileSync(join(folder, 'app/Other.Dockerfile'), 'FROM scratch\n');
symlinkSync('/etc', join(folder, 'etc'));

function read(text: string): ComposeProject {
  return readProject({ file: new LocatedFile('compose.yaml', text), folder, environment });
}

/** A file with one service `kv`, of which these are the fields; `top` stands above. */
function serviceOf(fields: string, top = ''): unknown {
  const lines = fields.split('\n').map((line) => `    ${line}`);
  const image = /^(image|build|<<):/m.test(fields) ? [] : ['    image: kv:1'];
  const { services } = read(
    [top, 'services:', '  kv:', ...image, ...lines, '  db: {image: "redis:7"}'].join('\n'),
  );
  return services.get('kv');
}

const done: readonly (readonly [feature: string, fields: string, wanted: object, top?: string])[] =
  [
    [
      'image',
      'image: redis:$VERSION',
      { process: { sources: [{ kind: 'image', name: 'redis:7' }] }, ports: [6379] },
    ],
    [
      'build: a folder',
      'build: .',
      {
        process: {
          sources: [{ kind: 'build', dockerfile: join(folder, 'Dockerfile'), context: folder }],
        },
        ports: [8080, 9100],
      },
    ],
    [
      'build: its fields',
      'build: {context: ./app, dockerfile: Other.Dockerfile, target: run, args: {V: 1}}',
      { process: { sources: [{ target: 'run', args: { V: '1' }, context: join(folder, 'app') }] } },
    ],
    [
      'command: a text',
      `command: serve --name "a b"`,
      { process: { args: ['serve', '--name', 'a b'] } },
    ],
    ['command: a list', 'command: [serve, "a b"]', { process: { args: ['serve', 'a b'] } }],
    [
      'entrypoint',
      'entrypoint: /run.sh -x',
      { process: { container: { entrypoint: ['/run.sh', '-x'] } } },
    ],
    [
      'environment: a map',
      'environment: {A: 1, B: x, FROM_HERE: , NOT_HERE: }',
      { process: { env: { A: '1', B: 'x', FROM_HERE: 'passed on' } } },
    ],
    [
      'environment: a list',
      'environment: [A=1=2, FROM_HERE]',
      { process: { env: { A: '1=2', FROM_HERE: 'passed on' } } },
    ],
    [
      'env_file',
      'env_file: store.env\nenvironment: {A: 2}',
      { process: { env: { A: '2', B: '$VERSION', C: '7' } } },
    ],
    [
      'env_file: not needed',
      'env_file: [{path: ./none.env, required: false}]',
      { process: { env: {} } },
    ],
    ['expose', 'expose: ["7000", 7001]', { ports: [7000, 7001] }],
    [
      'ports',
      'ports: ["80", "8080:81", "127.0.0.1:1:82/tcp", "83-84", "5:85/udp", {target: 86}]',
      { ports: [80, 81, 82, 83, 84, 86] },
    ],
    [
      'volumes: named',
      'volumes: ["data:/var/lib/kv"]',
      { process: { container: { mounts: [{ target: '/var/lib/kv', volume: 'data' }] } } },
      'volumes: {data: }',
    ],
    [
      'volumes: of a file',
      'volumes: ["./init.sql:/init.sql:ro"]',
      {
        process: {
          container: {
            mounts: [{ target: '/init.sql', path: join(folder, 'init.sql'), isReadOnly: true }],
          },
        },
      },
    ],
    [
      'volumes: without a name',
      'volumes: [/data]',
      { process: { container: { mounts: [{ target: '/data' }] } } },
    ],
    [
      'volumes: in memory',
      'volumes: [{type: tmpfs, target: /t, tmpfs: {size: 1m}}]',
      { process: { container: { tmpfs: { '/t': 'size=1048576' } } } },
    ],
    [
      'tmpfs',
      'tmpfs: /run:size=64k',
      { process: { container: { tmpfs: { '/run': 'size=64k' } } } },
    ],
    [
      'healthcheck: a list',
      'healthcheck: {test: [CMD, ping, -x], interval: 1m30s}',
      { process: { healthcheck: ['ping', '-x'] } },
    ],
    [
      'healthcheck: a text',
      'healthcheck: {test: ping || exit 1}',
      { process: { healthcheck: ['/bin/sh', '-c', 'ping || exit 1'] } },
    ],
    ['healthcheck: none', 'healthcheck: {disable: true}', { process: { healthcheck: [] } }],
    [
      'depends_on: a list',
      'depends_on: [db]',
      { after: [{ service: 'db', until: 'started', isNeeded: true }] },
    ],
    [
      'depends_on: conditions',
      'depends_on: {db: {condition: service_healthy}}',
      { after: [{ service: 'db', until: 'healthy' }] },
    ],
    ['user', 'user: "1000:1000"', { process: { user: '1000:1000' } }],
    ['working_dir', 'working_dir: /srv', { process: { container: { workingDir: '/srv' } } }],
    [
      'cap_add, cap_drop',
      'cap_add: [SYS_NICE]\ncap_drop: [ALL]',
      { process: { container: { capAdd: ['SYS_NICE'], capDrop: ['ALL'] } } },
    ],
    [
      'ulimits',
      'ulimits: {nofile: {soft: 1, hard: 2}, nproc: 3}',
      {
        process: {
          container: {
            ulimits: [
              { name: 'nofile', soft: 1, hard: 2 },
              { name: 'nproc', soft: 3, hard: 3 },
            ],
          },
        },
      },
    ],
    ['hostname', 'hostname: store', { hostname: 'store' }],
    [
      'networks: aliases',
      'networks: {back: {aliases: [store, kv1]}}',
      { aliases: ['store', 'kv1'] },
      'networks: {back: }',
    ],
    [
      'secrets',
      'secrets: [pw]',
      {
        process: {
          container: {
            mounts: [{ target: '/run/secrets/pw', path: join(folder, 'password.txt') }],
          },
        },
      },
      'secrets: {pw: {file: ./password.txt}}',
    ],
    [
      'configs',
      'configs: [{source: c, target: /etc/c}]',
      { process: { container: { mounts: [{ target: '/etc/c' }] } } },
      'configs: {c: {file: ./init.sql}}',
    ],
    [
      'deploy',
      'deploy: {replicas: "3", resources: {limits: {memory: 64M}}}',
      { replicas: 3, process: { memoryBytes: 64 * 2 ** 20 } },
    ],
    [
      'stop',
      'stop_signal: SIGINT\nstop_grace_period: 1m',
      { process: { stop: { signal: 'SIGINT', graceMs: 60_000 } } },
    ],
    [
      'anchors and merge keys',
      '<<: *base\nuser: me',
      { process: { user: 'me', args: ['serve'] } },
      'x-base: &base {image: kv:1, command: serve, user: you}',
    ],
  ];

for (const [feature, fields, wanted, top] of done) {
  it(feature, () => {
    expect(serviceOf(fields, top)).toMatchObject(wanted);
  });
}

it.each([
  ['privileged: true', '5:5: kv cannot be isolated: it is privileged'],
  ['network_mode: host', "5:5: kv cannot be isolated: it uses the host's network"],
  ['network_mode: service:db', '5:5: kv cannot be isolated: network_mode is service:db'],
  ['pid: host', '5:5: kv cannot be isolated: it shares the process namespace of the host'],
  ['ipc: service:db', '5:5: kv cannot be isolated: it shares the IPC namespace of another'],
  ['gpus: all', '5:5: kv cannot be isolated: it uses devices of the host'],
  ['use_api_socket: true', "5:5: kv cannot be isolated: it has the container engine's socket"],
  ['sysctls: {vm.swappiness: 1}', '5:15: kv cannot be isolated: the sysctl vm.swappiness is not'],
  ['security_opt: [seccomp=unconfined]', '5:20: kv cannot be isolated: security_opt seccomp'],
  ['extra_hosts: ["h:host-gateway"]', '5:19: kv cannot be isolated: host-gateway'],
  ['extra_hosts: [h]', '5:19: extra_hosts: expected NAME=ADDRESS, got "h"'],
  ['enviroment: {A: 1}', '5:5: kv.enviroment is not a supported field'],
  ['volumes_from: [db]', '5:5: volumes_from is not supported'],
  ['cap_add: [NET_ADMIN]', '5:15: kv cannot be isolated: the capability NET_ADMIN'],
  ['cap_add: [ALL]', '5:15: kv cannot be isolated: the capability ALL'],
  [
    'volumes: ["./etc/passwd:/up:ro"]',
    '5:15: ./etc/passwd resolves to a path outside of the project',
  ],
  ['volumes: ["/var/run/docker.sock:/s:ro"]', '5:15: kv cannot be isolated: it has the container'],
  ['volumes: ["data:/data"]', '5:15: unknown volume data'],
  ['volumes: [".:/data:r0"]', '5:15: volumes: expected SOURCE:TARGET or SOURCE:TARGET:ro'],
  ['volumes: [{type: npipe, target: /x}]', '5:22: type: expected volume, bind or tmpfs'],
  ['depends_on: [dB]', '5:17: kv depends on dB, which is not defined'],
  ['links: [dB]', '5:12: kv depends on dB, which is not defined'],
  ['links: ["db:kv"]', '5:13: the alias kv would refer to both kv and db'],
  ['depends_on: [kv]', '5:17: the dependencies of kv form a cycle'],
  ['depends_on: {db: {condition: healthy}}', '5:34: condition: expected one of service_started'],
  ['ports: [99999]', '5:13: ports: expected a port such as "8080" or "8080:80", got "99999"'],
  ["command: 'a \"b'", '5:14: the quote " is not closed'],
  // biome-ignore lint/suspicious/noTemplateCurlyInString: it is that of the file.
  ['command: "${NOT_SET:?say it}"', '5:14: NOT_SET is required: say it'],
  ['healthcheck: {tests: x}', '5:19: healthcheck.tests is not a supported field'],
  ['deploy: {replicas: many}', '5:24: replicas: expected an integer'],
  ['build: {ssh: default}', '4:13: build.ssh is not a supported field'],
  ['build: https://example.test/a.git', '4:12: remote build contexts are not supported'],
  ['networks: {back: {ipv4_address: 1.2.3}}', '5:37: ipv4_address: expected an IPv4 address'],
  ['networks: {back: {ipv4_address: 10.0.0.2}}\nscale: 2', '5:37: the 2 replicas of kv cannot'],
  ['image: a:1\nimage: a:2', '5:5: invalid YAML: Map keys must be unique'],
])('refuses %s', (fields, message) => {
  expect(() => serviceOf(fields)).toThrow(`compose.yaml:${message}`);
});

it('says what it leaves out, once for each reason', () => {
  const { notes } = read(
    'services:\n  a: {image: a, logging: {a: b}, cpus: 0.5}\n  b: {image: b, logging: {}}\n  c: {image: c, logging: {}}',
  );
  expect(notes).toEqual([
    'compose.yaml:2:26: logging is ignored: logs are stored with the run (and at 2 more places)',
    'compose.yaml:2:40: cpus is ignored: all nodes share the processors, and only faults limit their use',
  ]);
});

it.each([
  ['..', 'the service name .. is not supported'],
  ['a/b', 'the service name a/b is not supported'],
  ['kv-sandbox', 'the service name kv-sandbox is not supported'],
])('refuses a service that is called %s', (name, message) => {
  expect(() => read(`services: { "${name}": { image: a } }`)).toThrow(message);
});

it('refuses capabilities, however they are written', () => {
  for (const name of ['CAP_CAP_NET_ADMIN', 'SYS_MODULE', 'sys_rawio', 'BPF']) {
    expect(() => serviceOf(`cap_add: [${name}]`)).toThrow('cannot be isolated: the capability');
  }
});

it('accepts harmless values of fields that can break isolation', () => {
  const fields = 'privileged: false\nnetwork_mode: bridge\nipc: shareable\ndevices: []\ncpus: 2';
  expect(serviceOf(fields)).toMatchObject({ name: 'kv' });
});

it('keeps the subnet of a fixed address, and checks that the address is in it', () => {
  const project = (address: string, network: string) =>
    read(
      `services: { a: { image: a, networks: { n: { ipv4_address: ${address} } } } }\nnetworks: { n: ${network} }`,
    );
  const ipam = '{ ipam: { config: [{ subnet: 10.5.0.0/16 }, { subnet: "fd00::/64" }] } }';
  expect(project('10.5.1.2', ipam).subnets).toEqual(['10.5.0.0/16']);
  expect(project('10.5.1.2', '{ external: true }').subnets).toEqual(['10.5.1.0/24']);
  expect(() => project('10.6.1.2', ipam)).toThrow('expected an address in 10.5.0.0/16');
});

it("refuses the host's network under another name, and volumes that bind a host folder", () => {
  expect(() => serviceOf('networks: [n]', 'networks: {n: {external: true, name: host}}')).toThrow(
    "the host's network",
  );
  const bind = 'volumes: {v: {driver_opts: {type: none, o: bind, device: /srv}}}';
  expect(() => serviceOf('volumes: ["v:/v"]', bind)).toThrow(
    '1:15: driver_opts binds the volume v',
  );
});

it('notes an alias that two networks give to different services', () => {
  const { notes } = read(`services:
    a: { image: a, networks: { one: { aliases: [db] } } }
    b: { image: a, networks: { two: { aliases: [db] } } }`);
  expect(notes.join()).toContain('the alias db refers to both a and b');
});

it('refuses to write a config into a read-only container', () => {
  expect(() => serviceOf('read_only: true\nconfigs: [c]', 'configs: {c: {content: x}}')).toThrow(
    '5:5: a read_only service',
  );
});

it('wants a service to start', () => {
  expect(() => read('services: { a: { image: a, profiles: [x] } }')).toThrow(
    'no service of the file',
  );
  expect(() => read('services: { a: { image: a, scale: 0 } }')).toThrow('no service of the file');
});

it('leaves out services of profiles that nobody asks for', () => {
  const text = 'services:\n  a: {image: a}\n  b: {image: b, profiles: [debug]}';
  expect([...read(text).services.keys()]).toEqual(['a']);
});

it('is not brought down by aliases of aliases', () => {
  const levels = Array.from(
    { length: 9 },
    (_, n) => `l${n}: &l${n} [${Array(9).fill(n === 0 ? 'x' : `*l${n - 1}`)}]`,
  );
  expect(() => read(`x-all:\n  ${levels.join('\n  ')}\nservices: {a: {image: a}}`)).toThrow(
    'alias',
  );
});

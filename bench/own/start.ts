// How long it takes until etcd serves, as `ordeal run etcd` starts it in docker: typing the command
// against the same six containers started by hand, three that hold a network and three nodes, in
// pairs that take turns.
//
//   npx tsx bench/own/start.ts [--repeats 5]
//
// Needs `npm run build`.

import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { createRealClock, hostMonotonicMs, sleep } from '../../src/base/clock.ts';
import { debianImageName } from '../../src/runtime/docker/debian-image.ts';
import { nodeNames } from '../../src/system/node-names.ts';
import { timeCommand } from '../runtimes/time-command.ts';
import { report } from '../support/measure.ts';

const { values: flags } = parseArgs({ options: { repeats: { type: 'string', default: '5' } } });
const clock = createRealClock();
const names = nodeNames({ nodes: 3 });

/** Milliseconds until one of them says who leads. */
async function startByHand(): Promise<number> {
  const { stdout } = await execa('docker', ['image', 'ls', '--quiet', 'ordeal-node']);
  const idle = [stdout.split('\n')[0] ?? '', 'node', '-e', 'setInterval(() => {}, 1e6)'];
  const [network, run] = [`bench-${process.pid}`, ['run', '--detach']];
  const containers = names.flatMap((name) => [`${network}-${name}`, `${network}-${name}-etcd`]);
  const begin = hostMonotonicMs();
  await execa('docker', ['network', 'create', network]);
  try {
    const cluster = names.map((name) => `${name}=http://${name}:2380`).join(',');
    await Promise.all(
      names.map(async (name) => {
        const holder = `${network}-${name}`;
        const place = ['--network', network, '--network-alias', name];
        await execa('docker', [...run, '--name', holder, ...place, ...idle]);
        const args = [
          ...[`--name=${name}`, '--data-dir=/tmp/data', `--initial-cluster=${cluster}`],
          ...['--listen-client-urls=http://0.0.0.0:2379', '--listen-peer-urls=http://0.0.0.0:2380'],
          `--advertise-client-urls=http://${name}:2379`,
          `--initial-advertise-peer-urls=http://${name}:2380`,
        ];
        const inside = ['--name', `${holder}-etcd`, '--network', `container:${holder}`];
        await execa('docker', [...run, ...inside, image, ...args]);
      }),
    );
    const format = '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}';
    const [holder = ''] = containers;
    const address = await execa('docker', ['inspect', '--format', format, holder]);
    while (!(await hasLeader(address.stdout.trim()))) await sleep(clock, 20);
    return hostMonotonicMs() - begin;
  } finally {
    await execa('docker', ['rm', '--force', ...containers], { reject: false });
    await execa('docker', ['network', 'rm', network]);
  }
}

async function hasLeader(host: string): Promise<boolean> {
  try {
    const url = `http://${host}:2379/v3/maintenance/status`;
    const response = await fetch(url, { method: 'POST', body: '{}' });
    const { leader = '0' } = (await response.json()) as { readonly leader?: string };
    return leader !== '0';
  } catch {
    return false;
  }
}

const image = debianImageName({
  ...{ kind: 'debian', packages: ['etcd-server'], program: '/usr/bin/etcd' },
});
const typed = () => timeCommand(['etcd']);
await typed();
const [bare, ordeal]: [number[], number[]] = [[], []];
for (let i = 0; i < Number(flags.repeats); i++) {
  bare.push(await startByHand());
  ordeal.push(await typed());
}
const ratios = ordeal.map((ms, index) => ms / (bare[index] ?? Number.NaN));
report(
  'own systems',
  [
    { name: 'etcd serves, six containers by hand', unit: 'ms', values: bare },
    { name: 'etcd serves, ordeal run', unit: 'ms', values: ordeal },
    { name: 'etcd serves, ratio', unit: '', values: ratios },
  ],
  null,
);

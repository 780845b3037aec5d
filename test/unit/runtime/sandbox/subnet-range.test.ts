// The setting for the range of the nodes' addresses.

import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { chooseRuntime } from '../../../../src/runtime/choose-runtime.ts';
import { candidateSubnets, freeSubnets } from '../../../../src/runtime/sandbox/subnet.ts';
import { runCommand } from '../../../support/command-line.ts';
import { root } from '../../../support/imports.ts';

const setRange = (range) => vi.stubEnv('ORDEAL_SUBNET_RANGE', range);
afterEach(() => vi.unstubAllEnvs());

it.each([
  ['192.168.7.0/24', ['192.168.7.0/24']],
  ['10.213.254.0/23', ['10.213.254.0/24', '10.213.255.0/24']],
])('divides %s into subnets', (range, subnets) => {
  setRange(range);
  expect(
    candidateSubnets('run')
      .map(({ cidr }) => cidr)
      .sort(),
  ).toEqual(subnets);
});

it('avoids a VPN that claims the default range', () => {
  setRange('');
  expect(freeSubnets('run', ['198.18.0.1/15'])).toEqual([]);
  setRange('172.16.0.0/12');
  expect(freeSubnets('run', ['198.18.0.1/15'])[0].cidr).toMatch(/^172\./);
});

it.each([
  ['10.213.0.0', 'an IPv4 range'],
  ['10.256.0.0/16', 'an IPv4 range'],
  ['fd00::/8', 'an IPv4 range'],
  ['10.213.0.0/25', 'a /24 or a larger range'],
  ['10.213.1.0/16', 'the first address of a /16'],
  ['10.0.0.0/7', 'a range within'],
  ['127.0.0.0/16', 'a range within'],
])('refuses %s before a run', async (range, expected) => {
  setRange(range);
  await expect(chooseRuntime('process', [], { progress: () => undefined })).rejects.toThrow(
    `ORDEAL_SUBNET_RANGE: expected ${expected}`,
  );
});

it.each(['kubernetes', 'slurm'])('reaches the shards on %s', async (target) => {
  setRange('10.213.0.0/16');
  const campaign = join(root, 'examples/small.yaml');
  const { text } = await runCommand(['export', target, campaign, '--shards', '2']);
  expect(text).toMatch(/ORDEAL_SUBNET_RANGE(=|\s+value: "?)10\.213\.0\.0\/16/);
});

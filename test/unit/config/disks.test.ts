// The `disks` field, and how configs select storage faults.

import { expect, it } from 'vitest';
import { disk } from '../../../nemeses/disk/disk.ts';
import { findNemesis } from '../../../nemeses/index.ts';
import { createRandom } from '../../../src/base/random.ts';
import { registryOf } from '../../../src/config/load-config.ts';
import { readYamlConfig } from '../../../src/config/yaml/read-config.ts';
import { borne } from '../../../src/faults/assumptions.ts';
import { nemesesFor } from '../../../src/faults/possible.ts';
import { image } from '../../../src/library/ordeal.ts';
import type { DiskTolerance } from '../../../src/runtime/types.ts';
import type { System } from '../../../src/system/system.ts';

const NODES = ['n1', 'n2', 'n3'];

function systemWith(fields: object): System {
  const node = () => ({ run: image('store:1'), ports: { client: 80 } });
  const file = { path: '/ordeal.config.ts', text: "name: 'store',\ndisks: {\nmodel,\nonlyCopies" };
  return registryOf({ systems: [{ name: 'store', node, ...fields }] }, file).systems.get(
    'store',
  ) as System;
}

it('gives every server system a crash model, and no tolerance for damage', () => {
  const isFsyncOnly = expect.any(Function);
  expect(systemWith({}).disks).toEqual({
    damaged: 'none',
    forgotten: 'none',
    fileSystem: { model: 'ext4', isFsyncOnly },
  });
  const { disks } = systemWith({ disks: { model: 'posix', files: ['*.wal'], onlyCopies: ['n2'] } });
  expect(disks?.fileSystem).toEqual({ model: 'posix', files: ['*.wal'], isFsyncOnly });
  expect(disks?.fileSystem?.isFsyncOnly?.('n1')).toBe(false);
  expect(disks?.onlyCopies?.(NODES)).toEqual(['n2']);
});

it('reports mistakes with their line', () => {
  expect(() => systemWith({ disks: { model: 'xfs' } })).toThrow(/:3.*disks.model/);
  expect(() => systemWith({ disks: { onlyCopies: ['db'] } })).toThrow(/:4.*unknown node 'db'/);
});

it('reads the field from YAML', () => {
  const read = (disks: string) =>
    readYamlConfig({
      path: `${process.cwd()}/ordeal.yaml`,
      text: `systems:\n  store:\n    compose: {services: {db: {image: db}}}\n    disks: ${disks}\n`,
    });
  expect(read('{damaged: minority}').systems[0]?.disks).toEqual({ damaged: 'minority' });
  expect(() => read('{damaged: all}')).toThrow(/ordeal.yaml:4/);
});

it('prefers a custom nemesis to a newer built-in one', () => {
  const custom = (name: string) => systemWith({ nemeses: [{ name, inject: () => null }] });
  expect(findNemesis('power', custom('power'))?.kind).toBe('own');
  expect(() => custom('kill')).toThrow('built-in');
});

it('uses power on request only, and not if kills are excluded', () => {
  expect(nemesesFor(systemWith({}))).not.toContain('power');
  const assumes = () => [{ nemeses: ['kill'], that: 'no node crashes' }];
  expect(borne(['power', 'pause'], { assumes }, {})).toEqual(['pause']);
});

it('generates file faults for servers only, within their tolerance', () => {
  const random = createRandom(1);
  const drawn = (tolerance: DiskTolerance) =>
    JSON.stringify(Array.from({ length: 200 }, () => disk.draw(random, NODES, tolerance)));
  const tolerant = { damaged: 'none', forgotten: 'minority' } as const;
  const fileSystem = { model: 'ext4' } as const;
  expect(drawn(tolerant)).not.toMatch(/-error|restore|dropsPages/);
  expect(drawn({ ...tolerant, forgotten: 'none', fileSystem })).not.toMatch(/restore|dropsPages/);
  for (const word of ['read-error', 'write-error', 'restore', 'dropsPages']) {
    expect(drawn({ ...tolerant, fileSystem })).toContain(word);
  }
});

// The databases that come with Ordeal: what they declare exists, and what a run says of a finding.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import entries from '../../../scripts/entries.json' with { type: 'json' };
import { holdAgainst } from '../../../src/cli/finding.ts';
import { withProgram } from '../../../src/registry/given-program.ts';
import { nemesesNamed, systemNamed, workloadNamed } from '../../../src/registry/named.ts';
import { openRegistry, registryFor } from '../../../src/registry/open.ts';
import { bundled, findSystem } from '../../../src/registry/registry.ts';
import { folderOfServer, servers } from '../../../src/registry/servers.ts';
import { suiteNames } from '../../../src/registry/suites.ts';
import type { Finding, System } from '../../../src/system/system.ts';
import { root } from '../../support/imports.ts';

const registry = await openRegistry({ config: null, suites: suiteNames });
const databases = [...registry.suites.values()];

describe('databases', () => {
  it('are folders below suites/, each with an entry of the build', () => {
    expect(readdirSync(join(root, 'suites')).sort()).toEqual(
      [...new Set([...suiteNames, ...servers.map(folderOfServer)])].sort(),
    );
    const built = Object.entries(entries.suites);
    expect(built).toEqual(
      suiteNames.map((name) => [`suite-${name}`, `suites/${name}/ordeal.config.ts`]),
    );
    expect(databases.map(({ name }) => name)).toEqual(suiteNames);
  });

  it('are loaded where they are asked for, also under the name that nobody can take', async () => {
    expect((await registryFor(['raft-kv'], null)).suites.size).toBe(0);
    const asked = await registryFor(['bundled:etcd'], null);
    expect(findSystem('bundled:etcd', asked)?.name).toBe('bundled:etcd');
  });

  const known = databases.filter(({ findings = [] }) => findings.length > 0);

  it.each(known)('$name has an anomaly and a control, made of what there is', (system) => {
    const findings = system.findings ?? [];
    expect(findings.some(({ violation }) => violation === null)).toBe(true);
    expect(findings.some(({ violation }) => violation !== null)).toBe(true);
    expect(new Set(findings.map(({ name }) => name)).size).toBe(findings.length);
    for (const { workload, nemesis, settings } of findings) {
      workloadNamed(workload, system, registry);
      nemesesNamed(nemesis, system);
      const options = (system.options ?? []).map(({ name }) => name);
      expect(options).toEqual(expect.arrayContaining(Object.keys(settings?.options ?? {})));
    }
  });
});

describe('another build of the program', () => {
  const sourcesOf = ({ implementation }: System) => {
    if (implementation.kind !== 'server') throw new Error('no server');
    const node = implementation.node({
      ...{ id: 'n1', nodes: ['n1'], runtime: 'process', life: 1, options: {} },
      host: () => '',
      data: (name) => name,
    });
    return node.processes[0]?.sources;
  };
  const etcd = systemNamed('etcd', registry);

  it('takes the place of the one that is usual', () => {
    expect(sourcesOf(withProgram(etcd, { kind: 'image', name: 'mine:1' }))).toEqual([
      { kind: 'image', name: 'mine:1', program: 'etcd' },
    ]);
    expect(sourcesOf(withProgram(etcd, { kind: 'command', path: '/opt/etcd-4' }))).toEqual([
      { kind: 'command', path: '/opt/etcd-4' },
    ]);
  });

  it('is not supported for reference systems', () => {
    const raft = systemNamed('raft-kv', bundled);
    expect(() => withProgram(raft, { kind: 'image', name: 'mine:1' })).toThrow(
      '--image is not supported for raft-kv',
    );
  });
});

describe('a finding', () => {
  const known: Finding = {
    ...{ name: 'stale', shows: 'stale reads', violation: 'linearizable/nonlinearizable' },
    ...{ workload: 'register', nemesis: [], source: 'its documents', versions: ['3.4'] },
  };
  const anomaly = { kind: 'nonlinearizable', summary: 'stale', ops: [] };
  const invalid = {
    verdict: 'invalid' as const,
    checkers: { linearizable: { verdict: 'invalid' as const, anomalies: [anomaly] } },
  };
  const valid = { verdict: 'valid' as const, checkers: {} };
  const nodes = { n1: { role: 'leader', details: { version: '3.4.23' } } };

  it('is confirmed by its own violation, a control by none', () => {
    expect(holdAgainst(known, { ...invalid, nodes }).isSo).toBe(true);
    expect(holdAgainst(known, { ...valid, nodes }).isSo).toBe(false);
    const control = { ...known, violation: null };
    expect(holdAgainst(control, { ...valid, nodes }).isSo).toBe(true);
    expect(holdAgainst(control, { ...invalid, nodes }).isSo).toBe(false);
    expect(holdAgainst(control, { ...valid, verdict: 'unknown', nodes }).isSo).toBe(false);
  });

  it.each([
    ['3.4', false],
    ['3.4-MariaDB', false],
    ['', false],
    ['3.5.16', true],
  ])('compares the version "%s"', (version, isOther) => {
    const { text } = holdAgainst(known, { ...valid, nodes: { n1: { details: { version } } } });
    expect(text.includes('the finding is for')).toBe(isOther);
  });

  it('says where another version was run than it is known of', () => {
    const other = { n1: { role: 'leader', details: { version: '3.40.1' } } };
    expect(holdAgainst(known, { ...invalid, nodes }).text).toBe(
      'as expected: linearizable/nonlinearizable',
    );
    expect(holdAgainst(known, { ...invalid, nodes: other }).text).toMatch(
      /; the finding is for 3\.4, but this run used 3\.40\.1$/,
    );
  });
});

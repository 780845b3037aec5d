// A campaign that another version of Ordeal started: which results `--resume` keeps, and which cells
// the matches in its file select.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { CampaignFolder } from '../../../src/campaign/campaign-folder.ts';
import { planCampaign, seal } from '../../../src/campaign/plan.ts';
import { readCampaignFile } from '../../../src/campaign/read-file.ts';
import { planContext } from '../../../src/cli/campaign/spec.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { harnessFailure, judged, planOf, resumeNewest } from './support/campaigns.ts';

let out = '';
beforeEach(() => {
  out = temporaryFolder('other-version');
});

function plan(version, { name = 'x', seeds = '1..2', more = '' } = {}) {
  const matrix = `{ systems: raft-kv, workloads: register, nemeses: none, runtimes: sim, seeds: ${seeds} }`;
  return planOf(`name: ${name}\nmatrix: ${matrix}\n${more}`, version).plan;
}

/** Stores a campaign whose first cells came to these ends. Returns its folder. */
function store(plan, ends, shard = null) {
  const folder = CampaignFolder.create({ out, plan, shard, keepAll: true });
  for (const [place, end] of ends.entries()) {
    const cell = plan.cells[place];
    folder.end(cell, folder.begin(cell), end, 10);
  }
  folder.close();
  return folder.path;
}

function resume(plan, shard = null) {
  const folder = resumeNewest({ out, plan, shard, keepAll: true });
  folder?.close();
  return folder;
}

/** `seed verdict version` of each attempt. */
function listed(attempts) {
  return [...attempts].flatMap(([id, all]) =>
    all.map(({ end, version }) => `${id.split('/').at(-1)} ${end.verdict} ${version}`),
  );
}

describe('resuming the campaign of another version', () => {
  const both = [judged('valid'), judged('invalid')];

  it('keeps a cell that it stored with an alias of a consistency model', () => {
    const text = 'name: x\nmatrix: { systems: zab-kv, bugs: forget-seen, runtimes: sim, seeds: 1 }';
    const old = structuredClone(planOf(text, '0.1.0').plan);
    old.cells[0].spec.settings.consistency = ['sequential'];
    const { hash: _, ...unsealed } = old;
    store(seal(unsealed), [judged('invalid')]);
    expect(resume(planOf(text, '0.2.0').plan).before.size).toBe(1);
  });

  it('keeps its verdicts in a new journal, and leaves the old one unchanged', () => {
    const old = store(plan('0.1.0'), both);
    const journal = readFileSync(join(old, 'journal.jsonl'), 'utf8');
    const first = resume(plan('0.2.0', { seeds: '1..3' }));
    expect(first.predecessor).toMatchObject({ path: old, version: '0.1.0' });
    expect(listed(first.before)).toEqual(['1 valid 0.1.0', '2 invalid 0.1.0']);
    expect(readFileSync(join(old, 'journal.jsonl'), 'utf8')).toBe(journal);
    expect(existsSync(join(old, 'lock'))).toBe(false);

    const second = resume(plan('0.2.0', { seeds: '1..3' }));
    expect(second.path).toBe(first.path);
    expect(second.before).toEqual(first.before);
  });

  it('remembers the version that ran a cell across two upgrades', () => {
    store(plan('0.1.0'), both);
    resume(plan('0.2.0'));
    expect(listed(resume(plan('0.3.0')).before)).toEqual(['1 valid 0.1.0', '2 invalid 0.1.0']);
  });

  it.each(['rate: 7', 'timeLimit: 3s', 'nodes: 3', 'world: swarm'])(
    'does not keep a cell of the same id that now has %s',
    (setting) => {
      store(plan('0.1.0'), both);
      const more = `overrides: [{ match: { seed: 1 }, set: { ${setting} } }]`;
      const { before, predecessor } = resume(plan('0.2.0', { more }));
      expect(listed(before)).toEqual(['2 invalid 0.1.0']);
      expect(listed(predecessor.dropped)).toEqual(['1 valid 0.1.0']);
    },
  );

  it('does not keep a hunt of another length', () => {
    const hunt = (version, time) =>
      planOf(
        `name: x\nmatrix: { systems: raft-kv, runtimes: sim, seeds: 1, hunt: ${time} }`,
        version,
      ).plan;
    store(hunt('0.1.0', '1s'), [judged('valid')]);
    expect(resume(hunt('0.2.0', '1s')).before.size).toBe(1);
    expect(resume(hunt('0.3.0', '2s')).before.size).toBe(0);
  });

  it('does not keep cells of a system whose config file has changed', () => {
    const defined = (version, sha256) =>
      seal({ ...plan(version), definitions: { 'raft-kv': sha256 } });
    store(defined('0.1.0', 'a'), both);
    expect(resume(defined('0.2.0', 'a')).before.size).toBe(2);
    expect(resume(defined('0.3.0', 'b')).before.size).toBe(0);
  });

  it('keeps a cell for which only the known failures differ', () => {
    store(plan('0.1.0'), both);
    const more =
      'known: [{ match: { seed: 2 }, issue: "https://example.com/1", expires: 2099-01-01 }]';
    expect(resume(plan('0.2.0', { more })).before.size).toBe(2);
  });

  it('runs a cell again that ended in a harness failure', () => {
    store(plan('0.1.0'), [harnessFailure, judged('valid')]);
    expect(listed(resume(plan('0.2.0')).before)).toEqual(['2 valid 0.1.0']);
  });

  it('ignores campaigns of another name or shard', () => {
    store(plan('0.1.0', { name: 'y' }), both);
    store(plan('0.1.0'), [judged('valid')], { index: 1, total: 2 });
    expect(resume(plan('0.2.0'))).toBeNull();
    expect(resume(plan('0.2.0'), { index: 2, total: 2 })).toBeNull();
    expect(resume(plan('0.2.0'), { index: 1, total: 2 }).before.size).toBe(1);
  });

  it('drops a cell that now belongs to another shard', () => {
    const shard = { index: 1, total: 2 };
    store(plan('0.1.0'), [judged('invalid')], shard);
    const { before, predecessor } = resume(plan('0.2.0', { seeds: '0..2' }), shard);
    expect(before.size).toBe(0);
    expect(listed(predecessor.dropped)).toEqual(['1 invalid 0.1.0']);
  });

  it('never reaches past a newer campaign of this version', () => {
    store(plan('0.1.0'), [judged('valid')]);
    store(plan('0.2.0'), [judged('invalid')]);
    expect(resume(plan('0.2.0', { seeds: '1..3' }))).toBeNull();
  });

  it('refuses a plan.json that was edited or cut short', () => {
    const file = join(store(plan('0.1.0'), both), 'plan.json');
    writeFileSync(file, readFileSync(file, 'utf8').replace('"nodes":5', '"nodes":3'));
    expect(() => resume(plan('0.2.0'))).toThrow(/plan\.json does not match the plan hash/);
    writeFileSync(file, '{"format":');
    expect(() => resume(plan('0.2.0'))).toThrow(/plan\.json cannot be read/);
  });

  it('refuses a campaign that is still running', () => {
    writeFileSync(join(store(plan('0.1.0'), both), 'lock'), String(process.ppid));
    expect(() => resume(plan('0.2.0'))).toThrow(/is locked by process/);
  });
});

describe('a match written for the default nemeses of 0.1.0', () => {
  const former = 'raft-kv/register/partition+kill+pause/sim/1';
  const matrix = 'systems: raft-kv, workloads: register, runtimes: sim';
  const known = (match) =>
    `known: [{ match: ${match}, issue: "https://example.com/1", expires: 2099-01-01 }]`;

  /** The cells of a campaign in which the system's default nemesis is `kill` alone. */
  function cellsOf(text) {
    const path = join(out, 'campaign.yaml');
    writeFileSync(path, `name: x\n${text}`);
    const context = { ...planContext('0.2.0', bundled), defaultNemesis: () => ['kill'] };
    return planCampaign(readCampaignFile(path), context).plan.cells;
  }

  it.each([
    `{ id: ${former} }`,
    '{ nemesis: "partition,kill,pause", seed: 1 }',
    '{ id: raft-kv/register/kill/sim/1 }',
  ])('%s selects the cell in known, overrides and exclude', (match) => {
    const head = `matrix: { ${matrix}, seeds: 1..2 }\n`;
    expect(cellsOf(head + known(match)).map((cell) => [cell.id, cell.known.length])).toEqual([
      ['raft-kv/register/kill/sim/1', 1],
      ['raft-kv/register/kill/sim/2', 0],
    ]);
    const overridden = cellsOf(`${head}overrides: [{ match: ${match}, set: { rate: 7 } }]`);
    expect(overridden.map(({ spec }) => spec.rate === 7)).toEqual([true, false]);
    expect(cellsOf(`${head}exclude: [${match}]`).map(({ spec }) => spec.seed)).toEqual([2]);
  });

  it('does not select a cell that names its nemeses', () => {
    const text = `matrix: { ${matrix}, nemeses: kill, seeds: 1 }\n${known(`{ id: ${former} }`)}`;
    expect(() => cellsOf(text)).toThrow(/matches no cell/);
  });

  it('selects only the cell that has the id now, if there is one', () => {
    const text = [
      `matrix: { ${matrix}, seeds: 1 }`,
      `include: [{ ${matrix}, nemeses: "partition,kill,pause", seeds: 1 }]`,
      known(`{ id: ${former} }`),
    ].join('\n');
    expect(cellsOf(text).map((cell) => [cell.id, cell.known.length])).toEqual([
      ['raft-kv/register/kill/sim/1', 0],
      [former, 1],
    ]);
  });
});

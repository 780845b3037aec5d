// The plan of a sweep on a host that refuses the FUSE mount.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { faultsIn, stepFaultRecords } from '../../../nemeses/scenario/step-faults.ts';
import { registryFor } from '../../../src/registry/open.ts';
import { ABILITIES } from '../../../src/runtime/deployment/abilities.ts';
import { cannotMount, withMountTrials } from '../../../src/runtime/disk/capabilities.ts';
import { chooseParts } from '../../../src/spec/choose-parts.ts';
import { planSweep } from '../../../src/sweep/plan-sweep.ts';
import { SWEEP_FILE } from '../../../src/sweep/stored/stored-sweep.ts';
import { limitsClause } from '../../../src/verdict/limits.ts';
import { unsweptParts } from '../../../src/verdict/untested/points.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const GATE = { levels: ['scenarios'] };
const ALL = Object.fromEntries(ABILITIES.map((name) => [name, { available: true }]));

const failing = (text) => () => Promise.reject(cannotMount(new Error(text), 'load FUSE'));
const refuse = failing('mount: /data: permission denied.');

async function plan(settings, { trial = refuse, request = {}, system = {}, lacks = {} } = {}) {
  const chosen = chooseParts({ system: 'etcd', ...request }, await registryFor(['etcd'], null));
  const capabilities = async () => ({ ...ALL, ...lacks });
  return planSweep({
    chosen: { ...chosen, system: { ...chosen.system, ...system } },
    runtime: withMountTrials({ name: 'process', capabilities }, trial),
    settings,
    signal: new AbortController().signal,
    directory: temporaryFolder('fuse'),
  });
}

it.each([
  [GATE, {}, /^left out power faults, disk faults/],
  [GATE, { nemesis: ['partition'] }, /^left out the observation of files:/],
  [{}, {}, /^left out power faults, disk faults, rejoin-node faults, faults at files:/],
  [{}, { nodes: 1 }, /^left out faults at files:/],
])('has one limit with the remedy for %j and %j', async (settings, request, text) => {
  const limits = unsweptParts(await plan(settings, { request }));
  expect(limitsClause(limits)).toBe('not tested: storage faults (no FUSE)');
  expect(limits).toEqual([{ code: 'fuse-unavailable', text: expect.stringMatching(text) }]);
  expect(limits[0].text).toMatch(/permission denied.*load FUSE$/);
});

it('keeps exactly the scenarios without storage faults, and watches no files', async () => {
  const trial = vi.fn().mockResolvedValue(undefined);
  const capable = await plan(GATE, { trial });
  expect(trial.mock.calls).toEqual([['mount']]);
  expect(unsweptParts(capable)).toEqual([]);
  const others = capable.events.scenarios.filter((each) =>
    faultsIn(each).every((name) => !stepFaultRecords[name].needsStorage),
  );
  const { scenarios, watchesFiles, notes } = (await plan(GATE)).events;
  expect([scenarios.slice(0, -1), watchesFiles]).toEqual([others, false]);
  expect(faultsIn(scenarios.at(-1)).filter((name) => stepFaultRecords[name].needsStorage)).toEqual(
    [],
  );
  expect(notes).toContain(
    'without FUSE, churn kills nodes instead of crashing them during their syncs',
  );
});

it.each([
  ['--nemesis', GATE, { request: { nemesis: ['partition', 'power'] } }],
  ['--points', { points: ['files'] }, {}],
])('refuses what %s names', async (_, settings, parts) => {
  await expect(plan(settings, parts)).rejects.toMatchObject({
    code: 'capability',
    hint: expect.stringContaining('load FUSE'),
  });
});

it('has that limit also for a nemesis of the config, as earlier releases had', async () => {
  const planned = await plan(GATE, { system: { usualNemeses: ['partition', 'power'] } });
  expect(unsweptParts(planned).map(({ code }) => code)).toEqual(['fuse-unavailable']);
});

/** Resumes a sweep with one fault at a file, which is in the level `startup`. */
async function resume(status, { levels, suspects, startsAgain = false } = {}) {
  const parts = { request: { nodes: 1, seed: 1 } };
  const { directory, fingerprint } = await plan({}, parts);
  const point = {
    id: 'p',
    kind: 'files',
    phase: 'start',
    node: 'n1',
    operation: 'write',
    file: 'wal',
  };
  const none = {
    passed: 0,
    violated: 0,
    inconclusive: 0,
    'not-reached': 0,
    skipped: 0,
    pending: 0,
  };
  const stored = {
    ...{ verdict: 'unknown', system: 'etcd', runtime: 'process', seed: 1, ending: 'time-limit' },
    ...{ selection: {}, reasons: [], notes: [], checkers: {}, violations: [], runs: [] },
    points: [{ point, trials: { kill: status }, levels: { kill: 'startup' } }],
    counts: { ...none, [status]: 1 },
    durationMs: 1,
    resume: { fingerprint, reasons: [], suspects },
  };
  writeFileSync(join(directory, SWEEP_FILE), JSON.stringify(stored));
  // It has no record of the software, so it continues only if changes are accepted.
  return plan({ resume: directory, levels, acceptChanges: !startsAgain }, parts);
}

it.each([
  ['pending', { levels: ['startup'] }],
  ['inconclusive', {}],
  ['not-reached', { levels: ['startup'] }],
  ['inconclusive', { levels: ['core'] }],
  ['pending', { levels: ['core'], suspects: ['p:kill'] }],
])('refuses to resume a fault at a file that is %s, with %j', async (status, settings) => {
  await expect(resume(status, settings)).rejects.toThrow(
    /^--resume: the sweep has faults left, but files cannot be swept/,
  );
});

it.each([
  ['passed', {}],
  ['skipped', {}],
  ['pending', {}],
  ['not-reached', {}],
  ['pending', { levels: ['core'] }],
  ['not-reached', { levels: ['core'] }],
  ['pending', { startsAgain: true }],
])('resumes a sweep whose fault at a file is %s, with %j', async (status, settings) => {
  expect(await resume(status, settings)).toMatchObject({
    kinds: ['calls'],
    impossibleKinds: ['files'],
  });
});

it('fails if the trial times out', async () => {
  const trial = failing('the request "mount" took longer than 30000 ms');
  await expect(plan(GATE, { trial })).rejects.toMatchObject({ code: 'harness' });
});

it('tries no mount for a sweep of calls', async () => {
  const trial = vi.fn();
  await plan({ points: ['calls'] }, { trial });
  expect(trial).not.toHaveBeenCalled();
});

it('names a declared rejoin, and keeps the other membership changes', async () => {
  const planned = await plan(GATE, { request: { nemesis: ['partition', 'membership'] } });
  expect(unsweptParts(planned)).toMatchObject([{ text: expect.stringContaining('rejoin-node') }]);
  expect(planned.events.faults).toContain('add-node');
});

it.each([
  ['wipe-disks', "a node's data cannot be deleted: no way; upgrade"],
  ['cut-links', 'the sweep lacks the nemesis partition'],
])('has a gap for a declared rejoin on a runtime without %s', async (ability, reason) => {
  const lacks = { [ability]: { available: false, reason: 'no way', remedy: 'upgrade' } };
  expect(unsweptParts(await plan(GATE, { trial: async () => undefined, lacks }))).toContainEqual({
    code: 'scenario-not-reached',
    subject: 'member-returns-empty',
    text: expect.stringContaining(reason),
  });
});

it('plans no rejoin, and has no gap for it, unless the config declares it', async () => {
  const { membership } = (await plan(GATE)).chosen.system;
  const system = { membership: { ...membership, rejoin: false } };
  const planned = await plan(GATE, { trial: async () => undefined, system });
  expect(planned.events.faults).not.toContain('rejoin-node');
  expect(unsweptParts(planned)).toEqual([]);
});

it('gives the remedy for any other missing ability', async () => {
  const lacks = { pause: { available: false, reason: 'no freezer', remedy: 'use cgroup v2' } };
  const [, limit] = unsweptParts(await plan(GATE, { lacks }));
  expect(limit).toMatchObject({ subject: 'pause', text: expect.stringMatching(/use cgroup v2$/) });
  await expect(plan(GATE, { lacks, request: { nemesis: ['pause'] } })).rejects.toMatchObject({
    hint: expect.stringContaining('use cgroup v2'),
  });
});

it.each([
  [undefined, true],
  [['partition', 'kill'], false],
  [['partition', 'power'], true],
  [['partition', 'kill-at-sync'], true],
])('with FUSE and the nemeses %j, churn crashes nodes in syncs: %s', async (usualNemeses, does) => {
  const { events } = await plan(GATE, { trial: async () => undefined, system: { usualNemeses } });
  expect(events.faults.includes('crash-in-sync')).toBe(does);
});

// The comparison of the pods' images and charts, at a resume and between the clusters of a sweep.

import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { registryFor } from '../../../src/registry/open.ts';
import { comparePods, compareSoftware } from '../../../src/software/compare.ts';
import { chooseParts } from '../../../src/spec/choose-parts.ts';
import { coverageLimits } from '../../../src/sweep/coverage-limits.ts';
import { SweptSoftware } from '../../../src/sweep/stored/swept-software.ts';
import { projectWith } from '../../support/project-files.ts';

const OLD = {
  images: ['db=sha256:a', 'proxy=sha256:p'],
  charts: ['db-1.0'],
  definitions: ['ConfigMap db=1'],
};
const EDITED = { ...OLD, definitions: ['ConfigMap db=2'] };
const REBUILT = { ...OLD, images: ['db=sha256:b', 'proxy=sha256:p'] };
const CHANGED = 'the image of the container db changed';
const ACCEPTED = [`--accept-changes kept earlier results, although ${CHANGED}`];

const CONFIG = `systems:
  db:
    kubernetes: { context: test, deploy: helm install db remote/db, selector: app=db, ports: [2379] }
    client: etcd
`;
const deploying = (facts) => vi.fn(async () => [facts]);

/** `record` is that of a campaign which has deployed `OLD`. */
async function project() {
  const registry = await registryFor(
    ['db'],
    join(projectWith({ 'ordeal.yaml': CONFIG }), 'ordeal.yaml'),
  );
  const setups = [{ ...chooseParts({ system: 'db' }, registry), runtime: { name: 'kubernetes' } }];
  const compare = (earlier, pods, options = {}) =>
    compareSoftware({ registry, setups, salt: '', pods, ...options }, earlier);
  return { compare, record: (await compare(null, { deploy: deploying(OLD) })).software };
}

describe('a resume', () => {
  it.each([
    [OLD, null],
    [{ ...OLD, images: ['db=example.com/db@sha256:a', 'proxy=docker://sha256:p'] }, null],
    [REBUILT, CHANGED],
    [EDITED, 'the deployed ConfigMap db changed'],
    [{ ...OLD, charts: ['db-1.1'] }, 'the chart (from db-1.0 to db-1.1) changed'],
  ])('compares %j', async (facts, text) => {
    const { compare, record } = await project();
    const { difference } = await compare(record, { deploy: deploying(facts), isWatched: true });
    expect(difference).toEqual(text && { text, isInProject: true });
  });

  it.each([
    ['then', 'unread', '1'],
    ['now', '1', 'unread'],
    ['both times', 'unread', 'unread'],
  ])('keeps no result if an object could not be read %s', async (_, ...digests) => {
    const { compare, record } = await project();
    const [pods, facts] = digests.map((digest) => ({ ...OLD, definitions: [`Job a=${digest}`] }));
    const { difference } = await compare({ ...record, pods }, { deploy: deploying(facts) });
    expect(difference).toEqual({
      text: 'the deployed Job a (not readable) cannot be compared',
      isInProject: false,
    });
  });

  it('stores an accepted change', async () => {
    const { compare, record } = await project();
    const pods = { deploy: deploying(REBUILT) };
    const { software } = await compare(record, pods, { acceptChanges: true });
    expect(software).toMatchObject({ pods: REBUILT, accepted: ACCEPTED });
    expect((await compare(software, pods)).difference).toBeNull();
  });

  it('does not deploy for a new sweep, or for one without a record of its pods', async () => {
    const { compare } = await project();
    const pods = { deploy: deploying(OLD), isWatched: true };
    const { software } = await compare(null, pods);
    expect((await compare(software, pods)).difference).toEqual({
      text: 'the images and charts of the pods (not recorded) cannot be compared',
      isInProject: false,
    });
    expect(pods.deploy).not.toHaveBeenCalled();
  });

  it('keeps results after a failed deployment only on request', async () => {
    const { compare, record } = await project();
    const pods = { deploy: () => Promise.reject(new Error('no cluster')) };
    expect((await compare(record, pods)).difference.text).toMatch(
      /no cluster\) cannot be compared/,
    );
    expect((await compare(record, pods, { acceptChanges: true })).software.pods).toEqual(OLD);
    const signal = AbortSignal.abort();
    await expect(compare(record, pods, { signal, acceptChanges: true })).rejects.toThrow(
      'interrupted',
    );
  });
});

describe('a later cluster', () => {
  async function afterTwoClusters(acceptChanges: boolean, third = REBUILT, first = OLD) {
    const facts = [first, OLD, third];
    const [stop, fail] = [vi.fn(), vi.fn()];
    const runtime = { name: 'kubernetes', start: async () => ({ facts: facts.shift(), stop }) };
    const software = { accepted: [] };
    const swept = new SweptSoftware({ software, runtime, directory: 'd', acceptChanges }, fail);
    await swept.runtime.start();
    await swept.runtime.start();
    return { swept, stop, fail };
  }

  it('is removed, and ends the sweep, if its software differs', async () => {
    const { swept, stop, fail } = await afterTwoClusters(false);
    await expect(swept.runtime.start()).rejects.toThrow(CHANGED);
    expect(stop).toHaveBeenCalledOnce();
    expect(fail).toHaveBeenCalledOnce();
    expect(swept.record).toMatchObject({ pods: OLD, accepted: [] });
  });

  it('ends the sweep if a definition differs that two clusters had in common', async () => {
    const { swept } = await afterTwoClusters(false, EDITED);
    await expect(swept.runtime.start()).rejects.toThrow('the deployed ConfigMap db changed');
  });

  it.each([
    ['a value', { ...OLD, definitions: ['ConfigMap db=3'] }, EDITED, 'ConfigMap db'],
    ['state', { ...OLD, definitions: ['ConfigMap db=~2'] }, OLD, 'ConfigMap db'],
    ['a name', { ...OLD, definitions: [...OLD.definitions, 'Job a1=1'] }, OLD, 'Job a1'],
  ])(
    'leaves a gap if the chart generates %s, which no resume keeps',
    async (_, third, first, name) => {
      const { swept, fail } = await afterTwoClusters(false, third, first);
      await swept.runtime.start();
      expect(fail).not.toHaveBeenCalled();
      const results = { points: [], counts: {}, levels: [], resume: { software: swept.record } };
      expect(coverageLimits(results)).toContainEqual({
        code: 'deployment-varies',
        text: expect.stringContaining(`the deployed ${name} differed`),
      });
      const { compare, record } = await project();
      for (const facts of [OLD, third]) {
        const earlier = { ...record, pods: swept.record.pods };
        const { difference } = await compare(earlier, { deploy: deploying(facts) });
        expect(difference).toEqual({
          text: `the deployed ${name} (differs between clusters) cannot be compared`,
          isInProject: false,
        });
      }
    },
  );

  it('leaves a gap if an object cannot be read', async () => {
    const unread = { ...OLD, definitions: ['ConfigMap db=unread'] };
    const { swept, fail } = await afterTwoClusters(false, unread);
    await swept.runtime.start();
    expect(fail).not.toHaveBeenCalled();
    const results = { points: [], counts: {}, levels: [], resume: { software: swept.record } };
    expect(coverageLimits(results)).toContainEqual({
      code: 'deployment-varies',
      text: expect.stringContaining('the deployed ConfigMap db could not be read'),
    });
  });

  it('ends the sweep if the chart of the second cluster differs', async () => {
    const edited = { ...OLD, definitions: [...OLD.definitions, 'chart of the Helm release db=1'] };
    await expect(afterTwoClusters(false, OLD, edited)).rejects.toThrow('Helm release db changed');
  });

  it('does not compare a key that once held a credential', () => {
    const [first, ...others] = ['1', 'credential', '2', '3'].map((digest) => ({
      ...OLD,
      definitions: [`Secret db/user=${digest}`],
    }));
    let record = { accepted: [], pods: first };
    for (const pods of others) {
      const { software, difference } = comparePods(record, pods, {});
      expect([difference, software.pods.varying]).toEqual([null, []]);
      record = software;
    }
  });

  it('leaves a gap if changes are accepted', async () => {
    const { swept, fail } = await afterTwoClusters(true);
    await swept.runtime.start();
    expect(fail).not.toHaveBeenCalled();
    expect(swept.record).toMatchObject({ pods: REBUILT, accepted: ACCEPTED });
  });
});

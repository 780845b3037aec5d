// Which images keep their tags when several processes build at once.

import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ownerName } from '../../../../src/base/host/owner.ts';
import {
  addStableTag,
  keepBuild,
  newBuildTag,
} from '../../../../src/runtime/docker/images/build-tags.ts';
import { makeSharedImage } from '../../../../src/runtime/docker/images/shared-image.ts';
import { startFakeEngine } from './support/fake-engine.ts';

const DAY_MS = 86_400_000;
const ALIVE = ownerName();
const DEAD = ALIVE.replace(`/${process.pid}/`, '/40000000/');
const ELSEWHERE = 'another-machine/1/1/1';

/** `ids` has the image of each tag. A container uses the image `busy`. */
async function engineWith(ids: Record<string, string>) {
  const removed: string[] = [];
  const image = (Id) => ({ Id, RepoTags: Object.keys(ids).filter((tag) => ids[tag] === Id) });
  const fake = await startFakeEngine(({ method, path, query }) => {
    if (path === '/images/json') return [200, [...new Set(Object.values(ids))].map(image)];
    const name = path.split('/')[2];
    if (method === 'GET') return name in ids ? [200, image(ids[name])] : undefined;
    if (method === 'POST') ids[`${query.get('repo')}:${query.get('tag')}`] = name;
    else if (ids[name] === 'busy') return [409, { message: 'in use' }];
    else removed.push(name);
    return [200, []];
  });
  onTestFinished(() => fake.close());
  return { engine: await fake.open(), removed };
}

describe('after a build', () => {
  const tagOf = (owner, days, source = 'app') =>
    newBuildTag(source, owner, Date.now() - days * DAY_MS);
  const distinct = (tags) => Object.fromEntries(tags.map((tag, index) => [tag, `image-${index}`]));
  async function removedOf(ids) {
    const name = newBuildTag('app');
    const { engine, removed } = await engineWith({ ...ids, [name]: 'new' });
    expect(await keepBuild(engine, name)).toBe(name);
    return removed;
  }

  it('images in use, two unused ones and other names stay', async () => {
    const inUse = [tagOf(ALIVE, 30), tagOf(ELSEWHERE, 6)];
    const cached = [tagOf(DEAD, 1), tagOf(DEAD, 2), tagOf(DEAD, 9, 'other')];
    const surplus = [tagOf(DEAD, 3), tagOf(ELSEWHERE, 8)];
    const others = ['app:latest', 'ordeal-own:0123456789abcdef', `my-${tagOf(DEAD, 9)}`];
    const ids = distinct([...surplus, ...others, ...inUse, ...cached]);
    expect(await removedOf({ ...ids, [tagOf(DEAD, 4)]: 'busy' })).toEqual(surplus);
  });

  it('an unchanged image loses the tags of exited processes only', async () => {
    const dead = tagOf(DEAD, 1);
    expect(await removedOf({ [dead]: 'new', [tagOf(ALIVE, 1)]: 'new' })).toEqual([dead]);
  });

  it('the name that `images build` printed stays', async () => {
    const dead = tagOf(DEAD, 1);
    const ids = { [dead]: 'new' };
    const { engine } = await engineWith(ids);
    const sources = [{ kind: 'build', dockerfile: '/app/Dockerfile' }];
    const name = await addStableTag(engine, 'new', { sources });
    expect(await addStableTag(engine, 'new', { sources })).toBe(name);
    expect(ids[name]).toBe('new');
    expect(await removedOf(ids)).toEqual([dead]);
  });

  it('at most 50 unused images stay', async () => {
    const tags = Array.from({ length: 52 }, (_, days) => tagOf(DEAD, days, `checkout ${days}`));
    expect(await removedOf(distinct(tags))).toEqual(tags.slice(50));
  });

  it('a process holds an image with one tag', async () => {
    const [first, second] = [newBuildTag('app'), newBuildTag('app')];
    const { engine, removed } = await engineWith({ [first]: 'same', [second]: 'same' });
    await keepBuild(engine, first);
    expect(await keepBuild(engine, second)).toBe(first);
    expect(removed).toEqual([second]);
  });
});

describe('a shared image', () => {
  const NAME = 'ordeal-base:1';

  it('is built once for parallel calls', async () => {
    const ids = {};
    const { engine } = await engineWith(ids);
    const make = vi.fn(async () => 'mine');
    await Promise.all([1, 2].map(() => makeSharedImage(engine, NAME, make)));
    expect(make).toHaveBeenCalledOnce();
    expect(ids).toEqual({ [NAME]: 'mine' });
  });

  it('is that of the process that finished first', async () => {
    const { engine, removed } = await engineWith({ [NAME]: 'theirs' });
    expect(await makeSharedImage(engine, NAME, async () => 'mine')).toBe('theirs');
    expect(removed).toEqual(['mine']);
  });

  it('takes the tag of an outdated one, which stays for its users', async () => {
    const { engine, removed } = await engineWith({ [NAME]: 'old' });
    expect(await makeSharedImage(engine, NAME, async () => 'mine', 'old')).toBe('mine');
    expect(removed).toEqual([]);
  });
});

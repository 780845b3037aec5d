// The tags of images that are built from a user's Dockerfile. With the containerd image store,
// BuildKit deletes an image when its last tag moves to another one, although a run may still need
// it. Each build therefore has a tag of its own, which names the process that uses the image.

import { hostWallMs } from '../../../base/clock.ts';
import { ownerName, stateOfOwner } from '../../../base/host/owner.ts';
import { randomSeed } from '../../../base/random.ts';
import { shortHash } from '../../../base/short-hash.ts';
import { imageSource } from '../../image-source.ts';
import type { ServerProcess } from '../../implementation.ts';
import { call, type Engine } from '../engine/engine.ts';
import { findImage } from './find-image.ts';

export const BUILD_REPOSITORY = 'ordeal-own';
/** Podman lists a name with a registry before it. */
const BUILD_TAG = /^(?:localhost\/|docker\.io\/library\/)?ordeal-own:(\w{16})-(\d+)-([\w.]+)-\w+$/;

/** Unused images are the classic builder's cache. Two cover a change and its reversal. */
const UNUSED_PER_SOURCE_MAX = 2;
/** Enough for several large projects. Each temporary checkout is a new source. */
const UNUSED_MAX = 50;
/** A process of another machine or boot cannot be checked. Few campaigns last a week. */
const UNKNOWN_OWNER_MS = 7 * 24 * 3_600_000;

interface BuildTag {
  readonly name: string;
  readonly id: string;
  readonly source: string;
  readonly builtAt: number;
  readonly owner: string;
}

/** The tag with which this process holds an image, by the image's id. */
const held = new Map<string, string>();

/** `source` identifies the Dockerfile and the settings of the build, but not the files' content. */
export function newBuildTag(source: string, owner = ownerName(), builtAt = hostWallMs()): string {
  const [machine = '', ...rest] = owner.split('/');
  const parts = [shortHash(source), Math.round(builtAt), [shortHash(machine), ...rest].join('.')];
  return `${BUILD_REPOSITORY}:${parts.join('-')}-${randomSeed().toString(16).padStart(8, '0')}`;
}

/**
 * Follows a build, and removes the tags that are no longer needed. Resolves to a name of the new
 * image that is valid until this process exits.
 */
export async function keepBuild(engine: Engine, name: string): Promise<string> {
  const image = await findImage(engine, name);
  if (image === null) return name;
  const earlier = held.get(image.Id);
  if (earlier !== undefined && image.RepoTags.some((tag) => tag.endsWith(earlier))) {
    await removeTag(engine, name);
    return earlier;
  }
  held.set(image.Id, name);
  // The engine cannot always list images while another process removes one. The next build will.
  const tags = await listBuildTags(engine).catch(() => []);
  for (const tag of surplusTags(tags)) await removeTag(engine, tag.name);
  return name;
}

/**
 * Gives a built image a name for the user, which depends only on the build's settings, and which later
 * builds do not remove. Resolves to null if the process has no Dockerfile.
 */
export async function addStableTag(
  { docker }: Engine,
  id: string,
  server: ServerProcess,
): Promise<string | null> {
  const source = imageSource(server);
  if (source?.kind !== 'build') return null;
  const { kind: _, ...settings } = source;
  const tag = shortHash(JSON.stringify({ ...settings, platform: server.container?.platform }));
  const name = `${BUILD_REPOSITORY}:${tag}`;
  await call(`tagging the image ${name}`, docker.getImage(id).tag({ repo: BUILD_REPOSITORY, tag }));
  return name;
}

/** Newest first. */
async function listBuildTags({ docker }: Engine): Promise<readonly BuildTag[]> {
  const filters = { reference: [BUILD_REPOSITORY] };
  const images = await call('listing images', docker.listImages({ filters }));
  const tags = images.flatMap(({ Id: id, RepoTags }) =>
    (RepoTags ?? []).flatMap((name) => {
      const [, source, builtAt, owner] = BUILD_TAG.exec(name) ?? [];
      return source && owner ? [{ name, id, source, builtAt: Number(builtAt), owner }] : [];
    }),
  );
  return tags.sort((a, b) => b.builtAt - a.builtAt);
}

/** The newest tag of a cached image always stays, so concurrent calls cannot remove them all. */
function surplusTags(tags: readonly BuildTag[]): readonly BuildTag[] {
  const cached: BuildTag[] = [];
  const surplus: BuildTag[] = [];
  for (const tag of tags.filter((one) => !isInUse(one))) {
    const isCached =
      tags.find(({ id }) => id === tag.id) === tag &&
      cached.length < UNUSED_MAX &&
      cached.filter(({ source }) => source === tag.source).length < UNUSED_PER_SOURCE_MAX;
    (isCached ? cached : surplus).push(tag);
  }
  return surplus;
}

function isInUse({ owner, builtAt }: BuildTag): boolean {
  const [machine = ''] = ownerName().split('/');
  const [hash, ...rest] = owner.split('.');
  const isHere = hash === shortHash(machine);
  const state = isHere ? stateOfOwner([machine, ...rest].join('/')) : 'unknown';
  return state === 'unknown' ? hostWallMs() - builtAt < UNKNOWN_OWNER_MS : state === 'alive';
}

/** The engine refuses if a container uses the image. A later build then tries again. */
async function removeTag({ docker }: Engine, name: string): Promise<void> {
  await call('removing an image', docker.getImage(name).remove()).catch(() => undefined);
}

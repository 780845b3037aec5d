// How clients watch a key: by themselves, or through a cache in front of their node. Such a cache,
// as Kubernetes has them, watches from the start and for as long as the node lives.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Links } from 'ordeal';
import { base64, type Pair, stream, valueIn } from './gateway.ts';
import type { MemberLinks } from './transport.ts';

const PATIENCE_MS = 100;

/** By node and key: what the node has told of, in that order. */
const caches = new Map<string, Pair[]>();

/** What was written to a key since a place, which is a revision; null for the start. */
export async function watch(
  links: Pick<Links, 'url' | 'options'>,
  key: string,
  place: string | number | null,
  signal: AbortSignal,
): Promise<{ readonly events: readonly number[]; readonly next: string | number | null }> {
  const revision = Number(place ?? 1);
  const isCached = links.options['watches'] === 'cached';
  const pairs = isCached
    ? await cachedSince(links, key, revision)
    : await firstSince(links, key, revision, signal);
  const last = pairs.at(-1);
  return {
    events: pairs.map((pair) => valueIn<number>(pair)),
    next: last === undefined ? place : Number(last.mod_revision) + 1,
  };
}

async function firstSince(
  links: MemberLinks,
  key: string,
  start_revision: number,
  signal: AbortSignal,
): Promise<readonly Pair[]> {
  const create_request = { key: base64(key), start_revision };
  for await (const { events = [] } of stream(links, 'watch', { create_request }, signal)) {
    if (events.length > 0) return events.map(({ kv }) => kv);
  }
  return [];
}

/** Nothing where no news comes for a moment. */
async function cachedSince(
  links: MemberLinks,
  key: string,
  revision: number,
): Promise<readonly Pair[]> {
  const told = caches.get(nameOf(links, key)) ?? open(links, key);
  const isNew = ({ mod_revision }: Pair) => Number(mod_revision) >= revision;
  if (!told.some(isNew)) await sleep(PATIENCE_MS);
  const first = told.findIndex(isNew);
  return first < 0 ? [] : told.slice(first);
}

function open(links: MemberLinks, key: string): readonly Pair[] {
  const name = nameOf(links, key);
  const told: Pair[] = [];
  caches.set(name, told);
  const read = async () => {
    const create_request = { key: base64(key), start_revision: 1 };
    const untilTheNodeEnds = new AbortController().signal;
    for await (const { events = [] } of stream(
      links,
      'watch',
      { create_request },
      untilTheNodeEnds,
    ))
      told.push(...events.map(({ kv }) => kv));
  };
  read()
    .catch(() => undefined)
    .finally(() => caches.delete(name));
  return told;
}

/** No two nodes that live at the same time have one address. */
const nameOf = ({ url }: MemberLinks, key: string) => `${url('client')} ${key}`;

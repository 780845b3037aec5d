// Translates between the paths of a container and those of this machine.

import { isWithin } from './calls.ts';
import type { PathPair } from './types.ts';

/** These describe the host. They appear empty, apart from a few devices. */
export const HOST_STATE = /^\/(proc|sys|dev)(\/|$)/;

/** The item with the longest root that contains `path`; the last of equals. */
export function innermost<T>(
  items: readonly T[],
  path: string,
  rootOf: (item: T) => string,
): T | undefined {
  let found: T | undefined;
  for (const item of items) {
    const root = rootOf(item);
    if (isWithin(path, root) && (found === undefined || root.length >= rootOf(found).length))
      found = item;
  }
  return found;
}

/** Replaces the leading directory `from` of a path with `to`. */
export function rebase(path: string, from: string, to: string): string {
  if (path === from) return to;
  return (to === '/' ? '' : to) + (from === '/' ? path : path.slice(from.length));
}

export function toContainer(aliases: readonly PathPair[], path: string): string {
  const alias = innermost(aliases, path, ({ local }) => local);
  return alias === undefined ? path : rebase(path, alias.local, alias.path);
}

/** The part of `content` at and below `path`, with paths relative to it. */
export function contentAt(content: readonly PathPair[], path: string): PathPair[] {
  const outer = innermost(content, path, (one) => one.path);
  return [
    ...(outer === undefined ? [] : [{ path: '/', local: rebase(path, outer.path, outer.local) }]),
    ...content
      .filter((one) => one.path !== path && isWithin(one.path, path))
      .map((one) => ({ ...one, path: rebase(one.path, path, '/') })),
  ];
}

export function outermostFirst<T extends { readonly path: string }>(items: readonly T[]): T[] {
  return items.toSorted((a, b) => a.path.length - b.path.length);
}

export function namesOf(path: string): string[] {
  return path.split('/').filter((name) => name !== '');
}

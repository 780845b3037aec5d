// Finds the host's original of an unchanged file. Reading it directly keeps module loading fast,
// and keeps virtual time independent of the directory in which the program is installed.

import { posix } from 'node:path';
import { isWithin } from '../../../files/calls.ts';
import { ChangeLog } from '../../../files/change-log.ts';
import { HOST_STATE, innermost, rebase, toContainer } from '../../../files/paths.ts';
import type { FileView, Route } from '../../../files/types.ts';

export interface Original {
  readonly local: string;
  /** See `Route.isConstant`. */
  readonly isConstant: boolean;
}

const NOT_NORMAL = /\/\.{0,2}(\/|$)/;
const PACKAGE_SEARCH = /\/(node_modules(\/|$)|package\.json$)/;

/** All paths are raw and absolute. */
export class Originals {
  readonly #view: FileView;
  readonly #changes: ChangeLog;
  readonly #exists: (local: string) => boolean;
  /** The host's directories above the program and its packages. */
  readonly #ancestors = new Set<string>();

  constructor(view: FileView, exists: (local: string) => boolean) {
    this.#view = view;
    this.#changes = new ChangeLog(view.changes);
    this.#exists = exists;
    const inPlace = view.routes.filter(({ path, local }) => path === local);
    for (const { local = '/' } of [...view.aliases, ...inPlace]) {
      for (let path = local; path !== '/';) {
        path = posix.dirname(path);
        if (toContainer(view.aliases, path) === path && exists(path)) this.#ancestors.add(path);
      }
    }
  }

  isAncestor(path: string): boolean {
    return this.#ancestors.has(path);
  }

  /** Whether the path is in /dev, /proc or /sys, and not in a mount there. */
  isHostState(path: string): boolean {
    const normal = normalize(toContainer(this.#view.aliases, path));
    return HOST_STATE.test(normal) && (this.#routeOf(normal)?.path ?? '/') === '/';
  }

  /** Undefined if only the simulator knows the file. The original need not exist. */
  find(path: string): Original | undefined {
    const inContainer = toContainer(this.#view.aliases, path);
    const normal = normalize(inContainer);
    const route = this.#routeOf(normal);
    if (route === undefined || this.isHostState(path) || isOmitted(route, normal)) return undefined;
    const parent = path.slice(0, Math.max(0, path.search(PACKAGE_SEARCH)));
    if (route.local === undefined) {
      const isSearch =
        path === normal && this.#ancestors.has(parent) && isWithin(parent, route.path);
      return isSearch ? { local: path, isConstant: false } : undefined;
    }
    // After a symbolic link, `..` does not undo the previous name.
    if (inContainer.includes('/..') && this.#routeOf(inContainer) !== route) return undefined;
    const local = rebase(normal, route.path, route.local);
    if (this.#hasChanged(local, route.local)) return undefined;
    const spelled = route.path === route.local ? inContainer : local;
    return { local: spelled, isConstant: route.isConstant === true };
  }

  /** The name by which the program knows one of its own files; otherwise the path itself. */
  toLocal(path: string): string {
    if (toContainer(this.#view.aliases, path) !== path) return path;
    const route = this.#routeOf(path);
    const local = route?.local === undefined ? path : rebase(path, route.path, route.local);
    return toContainer(this.#view.aliases, local) === path ? local : path;
  }

  #routeOf(path: string): Route | undefined {
    return innermost(this.#view.routes, path, (route) => route.path);
  }

  #hasChanged(local: string, root: string): boolean {
    if (this.#changes.extentOf(local) !== undefined) return true;
    for (let child = local; child.length > root.length;) {
      const parent = posix.dirname(child);
      const extent = this.#changes.extentOf(parent);
      if (extent === 'all' || (extent === 'entries' && !this.#exists(child))) return true;
      child = parent;
    }
    return false;
  }
}

function isOmitted({ omitted }: Route, path: string): boolean {
  if (!omitted?.size) return false;
  for (let end = path.length; end > 0; end = path.lastIndexOf('/', end - 1))
    if (omitted.has(path.slice(0, end))) return true;
  return false;
}

function normalize(path: string): string {
  return NOT_NORMAL.test(path) ? posix.resolve('/', path) : path;
}

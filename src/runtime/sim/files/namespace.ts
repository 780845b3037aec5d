// Resolves the paths of one process, as Linux does. Its volumes are mounted on a scratch volume,
// which holds their parent directories, the temporary directory and configuration files.

import { constants } from 'node:fs';
import type { FaultyVolume } from '../../disk/model/faulty-volume.ts';
import { Directory, type Inode } from '../../disk/model/inodes.ts';
import { FileFailure, fail, isWithin, toRaw } from './calls.ts';

export interface Found {
  readonly volume: FaultyVolume;
  readonly inode: Inode;
}

/** A name that may not exist yet. */
export interface Location {
  /** Without symbolic links. */
  readonly path: string;
  readonly volume: FaultyVolume;
  readonly directory: Directory;
  readonly name: string;
  readonly inode: Inode | undefined;
}

const LINKS_MAX = 40;
const NAME_BYTES_MAX = 255;

export function isSymbolicLink({ mode }: Inode): boolean {
  return (mode & constants.S_IFMT) === constants.S_IFLNK;
}

export class Namespace {
  readonly #top: Location;
  readonly #roots: readonly string[];
  readonly #mounts = new Map<string, FaultyVolume>();

  constructor(scratch: FaultyVolume, roots: readonly string[]) {
    const { root } = scratch.tree;
    this.#top = { path: '', volume: scratch, directory: root, name: '', inode: root };
    this.#roots = roots;
  }

  mount(volume: FaultyVolume): void {
    this.#mounts.set(toRaw(volume.label), volume);
  }

  deviceOf(volume: FaultyVolume): number {
    return [...this.#mounts.values()].indexOf(volume) + 2;
  }

  holdsMount({ path }: Location): boolean {
    return [...this.#mounts.keys()].some((mount) => isWithin(mount, path));
  }

  /** `follows` applies to a symbolic link at the end of the path. */
  find(path: string, follows: boolean): Location & Found {
    const { inode = fail('ENOENT'), ...location } = this.locate(path, follows);
    if (path.endsWith('/') && !(inode instanceof Directory)) fail('ENOTDIR');
    return { ...location, inode };
  }

  locate(path: string, follows: boolean): Location {
    const rest = namesOf(path);
    const trail: Location[] = [];
    let links = 0;
    for (let name = rest.shift(); name !== undefined; name = rest.shift()) {
      const parent = trail.at(-1) ?? this.#top;
      const { inode: directory = fail('ENOENT') } = parent;
      if (!(directory instanceof Directory)) fail('ENOTDIR');
      if (name === '..') trail.pop();
      if (name === '.' || name === '..') continue;
      const child = this.#child(parent, directory, name);
      if (!this.#roots.some((root) => isWithin(child.path, root) || isWithin(root, child.path))) {
        throw new FileFailure('EXDEV', [child.path, ...rest].join('/'));
      }
      const { inode } = child;
      if (inode !== undefined && isSymbolicLink(inode) && (follows || rest.length > 0)) {
        if (++links > LINKS_MAX) fail('ELOOP');
        if (inode.target.startsWith('/')) trail.length = 0;
        rest.unshift(...namesOf(inode.target));
      } else trail.push(child);
    }
    return trail.at(-1) ?? this.#top;
  }

  #child(parent: Location, directory: Directory, name: string): Location {
    if (name.length > NAME_BYTES_MAX) fail('ENAMETOOLONG');
    const path = `${parent.path}/${name}`;
    const mounted = this.#mounts.get(path);
    const inode = mounted?.tree.root ?? directory.entries.get(name);
    return { path, volume: mounted ?? parent.volume, directory, name, inode };
  }
}

function namesOf(path: string): string[] {
  return path.split('/').filter((name) => name !== '');
}

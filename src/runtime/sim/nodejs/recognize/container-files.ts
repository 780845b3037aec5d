// Maps the files of a container to those of the project. The simulator runs a program in place,
// so the two must have the same layout.

import { existsSync, readdirSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { isFile } from '../../../../base/node-package.ts';
import type { ServerMount } from '../../../implementation.ts';
import { cannotSimulate } from './command-line.ts';
import type { BuildStep, CopyStep } from './dockerfile.ts';

/** A file or directory in the container. */
export interface Placement {
  readonly target: string;
  /** Its path on this machine. Null if the build produces it. */
  readonly source: string | null;
  readonly place: string;
}

export const BUILD_REMEDY = 'build the program first and mount the result, or use nodeProgram';

const MANIFEST =
  /^(package(-lock)?\.json|npm-shrinkwrap\.json|yarn\.lock|pnpm-lock\.yaml|\.npmrc)$/;
/** Commands that install packages or prepare the system, and leave the program's files alone. */
const PREPARATION =
  /^(yarn( +--\S+)*$|((npm|pnpm|yarn) +(ci|i|install|prune|cache|config)|corepack +(enable|prepare)|apk|apt-get|mkdir|chown|chmod|adduser|addgroup|useradd|groupadd|cd|set)( [^>`(]*)?$|rm( +-\w+)*( +\/(var\/(lib\/apt|cache)|tmp|root\/\.)\S*)+$)/;

/** Later placements cover earlier ones. Throws if the build may change the program. */
export function placementsOf(
  steps: readonly BuildStep[],
  mounts: readonly ServerMount[],
): readonly Placement[] {
  const bound = mounts
    .flatMap(({ target, path, copyOf: source = path }) =>
      source === undefined ? [] : { target, source, place: `the mount at ${target}` },
    )
    .sort((a, b) => a.target.length - b.target.length);
  const isVisible = ({ target }: Placement): boolean =>
    !bound.some((mount) => contains(mount.target, target));
  const built: Placement[] = [];
  for (const step of steps) {
    const { place } = step;
    if (step.kind === 'unsupported') {
      throw cannotSimulate(`${place}: this form of instruction is not supported`, 'simplify it');
    }
    if (step.kind === 'copy') built.push(...copiedBy(step).filter(isVisible));
    else if (step.kind === 'import') built.push(...[{ ...step, source: null }].filter(isVisible));
    else if (!isPreparation(step.command) && !built.every(isDependency)) {
      throw cannotSimulate(`${place}: RUN may produce or change the program's files`, BUILD_REMEDY);
    }
  }
  return [...built, ...bound];
}

/** The file of this machine that is at `path` in the container; null if there is none. */
export function findFile(placements: readonly Placement[], path: string): string | null {
  for (const { target, source, place } of placements.toReversed()) {
    if (!contains(target, path)) continue;
    if (source === null) throw cannotSimulate(`${place}: the build produces ${path}`, BUILD_REMEDY);
    const file = join(source, posix.relative(target, path));
    if (isFile(file)) return file;
  }
  return null;
}

/** Throws unless every file is where `toHost` expects it. */
export function checkLayout(
  placements: readonly Placement[],
  toHost: (path: string) => string,
): void {
  for (const placement of placements) {
    const { target, source, place } = placement;
    if (source === toHost(target)) continue;
    // Node.js also finds these in a parent directory.
    if (isDependency(placement) && (source === null || !existsSync(toHost(target)))) continue;
    if (source === null)
      throw cannotSimulate(`${place}: the build produces ${target}`, BUILD_REMEDY);
    throw cannotSimulate(
      `${place}: ${source} becomes ${target}, which changes its path relative to the program`,
      'use the same layout in the container as in the project',
    );
  }
}

export function contains(directory: string, path: string): boolean {
  return !/^\.\.(\/|$)/.test(posix.relative(directory, path));
}

/** Packages, their manifests and system tools, as opposed to the program's own files. */
function isDependency({ target }: Placement): boolean {
  return (
    MANIFEST.test(posix.basename(target)) ||
    /\/node_modules$|^(\/usr(\/local)?)?\/s?bin(\/|$)/.test(target)
  );
}

function isPreparation(command: string): boolean {
  return command
    .split(/[;&|]+/)
    .every((part) => part.trim() === '' || PREPARATION.test(part.trim()));
}

function copiedBy({ context, patterns, target, isInto, place }: CopyStep): readonly Placement[] {
  return patterns
    .flatMap((pattern) => expand(context, posix.resolve('/', pattern).split('/')))
    .map((source) => ({
      source,
      place,
      target: isInto && isFile(source) ? posix.join(target, basename(source)) : target,
    }));
}

/** The existing paths that match a pattern with `*`, `?` and `[…]`, given by its segments. */
function expand(path: string, [segment, ...rest]: readonly string[]): readonly string[] {
  if (!existsSync(path)) return [];
  if (segment === undefined) return [path];
  if (!/[*?[]/.test(segment) || isFile(path)) return expand(join(path, segment), rest);
  const source = segment.replace(/\[\^?(?:a-z|A-Z|0-9|\w)+\]|\W/g, (piece) =>
    piece.length > 1 ? piece : ({ '*': '.*', '?': '.' }[piece] ?? `\\${piece}`),
  );
  const pattern = new RegExp(`^${source}$`);
  const names = readdirSync(path).filter((name) => pattern.test(name));
  return names.sort().flatMap((name) => expand(join(path, name), rest));
}

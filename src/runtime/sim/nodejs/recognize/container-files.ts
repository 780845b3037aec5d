// Maps the files of a container to those of the project, through the stages of its Dockerfile.

import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, posix, relative } from 'node:path';
import { isFile } from '../../../../base/node-package.ts';
import { ignoredFiles } from '../../../deployment/ignored-files.ts';
import { ImageNeeded, readText } from './command-line.ts';
import type { BuildStep, CopyStep, RunStep } from './dockerfile.ts';
import { editedFiles, effectsOf } from './run-effects.ts';
import { readManifest } from './start-command.ts';

/** A file or directory in the container. */
export interface Placement {
  readonly target: string;
  /** Its path on this machine. Null if only the image has it. */
  readonly source: string | null;
  readonly place: string;
  /** The files below `source` that are not copied. */
  readonly isIgnored?: (file: string) => boolean;
  /** Present if a build may have written files here. */
  readonly build?: LocalBuild;
}

/** The build steps of a stage, as a developer would run them in the project. */
export interface LocalBuild {
  readonly command: string;
  readonly directory: string;
  readonly inputs: readonly Placement[];
}

export interface StageFiles {
  /** Later placements cover earlier ones. */
  readonly placements: Placement[];
  readonly createdDirectories: string[];
}

/** The files of the project that a build can copy. */
interface BuildFiles {
  readonly directory: string;
  isIgnored(file: string): boolean;
}

export const BUILD_REMEDY = 'build the program first and mount the result';

const MANIFEST =
  /^(package(-lock)?\.json|npm-shrinkwrap\.json|yarn\.lock|pnpm-(lock|workspace)\.yaml|\.npmrc|\.yarn(rc(\.yml)?)?)$/;

export function buildFilesOf(dockerfile: string, directory = dirname(dockerfile)): BuildFiles {
  const isIgnored = ignoredFiles(directory, dockerfile);
  return { directory, isIgnored: (file) => isIgnored(relative(directory, file)) };
}

/** `covered` lists the targets of bind mounts, which hide the image's files. */
export function filesOf(
  steps: readonly BuildStep[],
  context: BuildFiles,
  covered: readonly string[] = [],
): StageFiles {
  const files: StageFiles = { placements: [], createdDirectories: [] };
  const isVisible = ({ target }: Placement): boolean =>
    !covered.some((one) => contains(one, target));
  for (const step of steps) {
    if (step.kind === 'run') applyRun(step, files, context, covered);
    else files.placements.push(...placedBy(step, context).filter(isVisible));
  }
  return files;
}

/** The file of this machine that is at `path` in the container; null if there is none. */
export function findFile(placements: readonly Placement[], path: string): string | null {
  for (const placement of placements.toReversed()) {
    const { target, source, place, isIgnored } = placement;
    if (!contains(target, path) || (source === null && isDependency(placement))) continue;
    if (source === null)
      throw new ImageNeeded(`${place}: the build produces ${path}`, BUILD_REMEDY);
    const file = join(source, posix.relative(target, path));
    if (isFile(file) && !isIgnored?.(file)) return file;
  }
  return null;
}

/** The error for a path that a build should have produced; null if no build writes there. */
export function missingOutput(placements: readonly Placement[], path: string): ImageNeeded | null {
  const found = placements.findLast(({ build, target }) => build && contains(target, path));
  if (found?.build === undefined || found.source === null) return null;
  const file = join(found.source, posix.relative(found.target, path));
  return new ImageNeeded(`the build output ${file} is missing`, buildRemedy(found.build));
}

export function buildRemedy({ command, directory }: LocalBuild): string {
  return `run \`${command}\` in ${directory}`;
}

export function contains(directory: string, path: string): boolean {
  return !/^\.\.(\/|$)/.test(posix.relative(directory, path));
}

/** Packages, their manifests and system tools, as opposed to the program's own files. */
export function isDependency({ target }: Pick<Placement, 'target'>): boolean {
  return (
    MANIFEST.test(posix.basename(target)) ||
    /\/node_modules(\/|$)|^(\/usr(\/local)?)?\/(s?bin(\/|$)|lib$)|^\/etc\/(ssl|passwd|group)|\/(tini|dumb-init)$/.test(
      target,
    )
  );
}

function applyRun(
  step: RunStep,
  files: StageFiles,
  context: BuildFiles,
  covered: readonly string[],
): void {
  const { place, workingDir } = step;
  const { placements } = files;
  const effects = effectsOf(step.command, workingDir);
  files.createdDirectories.push(...effects.directories);
  const seen = [...placements, ...step.mounts.flatMap((mount) => placedBy(mount, context))];
  if (seen.every(isDependency)) {
    // Most commands before the first source file prepare the system.
    const isHidden = covered.some((one) => contains(one, workingDir));
    if (workingDir !== '/' && !isHidden) refuseEdits(step, workingDir);
    return;
  }
  if (effects.isOpaque) {
    throw new ImageNeeded(`${place}: RUN may produce or change the program's files`, BUILD_REMEDY);
  }
  const known = seen.filter(({ source }) => source !== null);
  const manifest = findFile(known, posix.join(workingDir, 'package.json'));
  const whole = known.findLast(({ target }) => target === workingDir)?.source;
  const directory = manifest === null ? (whole ?? context.directory) : dirname(manifest);
  const commands = [
    ...(effects.installsPackages ? installBuilds(directory) : []),
    ...effects.builds,
  ];
  if (commands.length === 0) return;
  const earlier = placements.find(({ build }) => build?.directory === directory)?.build;
  const build: LocalBuild = {
    command: [earlier?.command ?? [], ...commands].flat().join(' && '),
    directory,
    inputs: known.flatMap((one) => one.build?.inputs ?? one),
  };
  // The output appears beside the package's files, even if .dockerignore lists it.
  const isIgnored = (file: string): boolean => basename(file).startsWith('.env');
  const others = placements
    .splice(0)
    .filter((one) => earlier === undefined || one.build !== earlier || one.source !== directory);
  placements.push({ target: workingDir, source: directory, place, build, isIgnored }, ...others);
}

/** Edits of manifests are accepted, because they usually only configure the installation. */
function refuseEdits({ command, workingDir, place }: RunStep, directory: string): void {
  const file = editedFiles(command, workingDir).find(
    (path) =>
      path !== directory &&
      contains(directory, path) &&
      !MANIFEST.test(posix.relative(workingDir, path)) &&
      !path.endsWith('node_modules'),
  );
  if (file !== undefined) throw new ImageNeeded(`${place}: RUN writes ${file}`, BUILD_REMEDY);
}

/** The scripts with which a package builds itself during its installation. */
function installBuilds(directory: string): readonly string[] {
  const { scripts } = readManifest(readText, directory);
  return ['postinstall', 'prepare']
    .filter((name) => /\b(build|compile|tsc|tsup|babel)\b/.test(String(scripts?.[name])))
    .map((name) => `npm run ${name}`);
}

function placedBy(step: BuildStep, context: BuildFiles): readonly Placement[] {
  const { place } = step;
  if (step.kind === 'import') return [{ target: step.target, source: null, place }];
  if (step.kind !== 'copy') {
    throw new ImageNeeded(`${place}: this form of instruction is not supported`, 'simplify it');
  }
  const { stage, target } = step;
  const paths = step.patterns.map((pattern) => posix.resolve('/', pattern));
  if (stage === undefined) {
    const root = { target: '/', source: context.directory, place, isIgnored: context.isIgnored };
    return paths.flatMap((path) => copiedFrom(root, path, step));
  }
  return paths.flatMap((path) => {
    if (path.endsWith('/node_modules')) {
      for (const earlier of stage) if (earlier.kind === 'run') refuseEdits(earlier, path);
    }
    // The project's packages and this machine's tools stand in for those of the image.
    if (isDependency({ target: path }) && !MANIFEST.test(posix.basename(path))) return [];
    const { placements, createdDirectories } = filesOf(stage, context);
    const copied = placements.flatMap((placement) => copiedFrom(placement, path, step));
    if (copied.length > 0 || /[*?[]/.test(path) || isDependency({ target: path })) return copied;
    const missing = missingOutput(placements, path);
    if (missing !== null) throw missing;
    const isEmpty = createdDirectories.includes(path) && !placements.some(({ build }) => build);
    return isEmpty ? [] : { target, source: null, place };
  });
}

/** The part of a placement that `path`, which may be a pattern, selects for a COPY. */
function copiedFrom(
  from: Placement,
  path: string,
  { target, isInto, place }: CopyStep,
): readonly Placement[] {
  const wanted = path.split('/').filter(Boolean);
  const present = from.target.split('/').filter(Boolean);
  if (!wanted.slice(0, present.length).every((one, index) => matches(one, present[index] ?? '')))
    return [];
  if (wanted.length < present.length || from.source === null) {
    return [{ ...from, target: posix.join(target, ...present.slice(wanted.length)) }];
  }
  return expand(from.source, wanted.slice(present.length)).map((source) => {
    const name = basename(source === from.source ? from.target : source);
    return {
      ...from,
      source,
      place,
      target: isInto && isFile(source) ? posix.join(target, name) : target,
    };
  });
}

/** The existing paths that match a pattern, given by its segments. */
function expand(path: string, [segment, ...rest]: readonly string[]): readonly string[] {
  if (!existsSync(path)) return [];
  if (segment === undefined) return [path];
  if (!/[*?[]/.test(segment) || isFile(path)) return expand(join(path, segment), rest);
  const names = readdirSync(path).filter((name) => matches(segment, name));
  return names.sort().flatMap((name) => expand(join(path, name), rest));
}

/** The pattern may contain `*`, `?` and `[…]`. */
function matches(pattern: string, name: string): boolean {
  const source = pattern.replace(/\[\^?(?:a-z|A-Z|0-9|\w)+\]|\W/g, (piece) =>
    piece.length > 1 ? piece : ({ '*': '.*', '?': '.' }[piece] ?? `\\${piece}`),
  );
  return new RegExp(`^${source}$`).test(name);
}

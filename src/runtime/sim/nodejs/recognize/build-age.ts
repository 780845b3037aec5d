// Checks that the local output of a build matches its sources.

import { existsSync, lstatSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, parse, relative, resolve } from 'node:path';
import { ancestorsOf, isFile } from '../../../../base/node-package.ts';
import { ImageNeeded, readText } from './command-line.ts';
import { buildRemedy, contains, type LocalBuild } from './container-files.ts';
import { readManifest } from './start-command.ts';

const OUTPUT_NAMES = ['dist', 'build', 'out', '.next', '.output'];
const CODE = /\.([cm]?[jt]sx?|vue|svelte|coffee|tsbuildinfo)$/;
const COMPILED = /(?<!\.d)\.([cm]?tsx?|jsx|vue|svelte|coffee)$|\/tsconfig[^/]*\.json$/;
const NOT_A_SOURCE =
  /^(\.|(node_modules|tests?|__tests__|e2e)$)|\.(test|spec)\.|\.tsbuildinfo$|(^|\.)ordeal(\.|$)/;
/** Only beside a `package.json`: deeper in the sources, these may be the names of modules. */
const OTHER_TOOL =
  /^coverage$|^(vitest|jest|playwright|cypress|eslint|prettier|drizzle)\.(config|setup|workspace)\./;
/** These commands leave a package's output directory alone. */
const GENERATOR = /\b(prisma[ :]generate|patch-package)\b/;
/** These commands write one module for each source, with the same name. */
const TRANSPILER = /^((rimraf|rm) [^&;|]+&& )?(npx )?(tsc( [^&;|]+)?|nest build)$/;
const IMPORTS_ORDEAL = /(from |require\()['"]ordeal['"/]/;

/** Returns the output that it checked, or null if it found none. Throws if it is stale. */
export function checkBuildAge(build: LocalBuild, mainFile: string): string | null {
  const { directory, inputs } = build;
  const main = join(directory, relative(realpathSync(directory), mainFile));
  const compiles = !build.command.split(' && ').every((one) => GENERATOR.test(one));
  const output = compiles ? (outputWith(main, build) ?? outputsOf(directory)[0]) : undefined;
  if (output === undefined) return null;
  const sources = join(directory, 'src');
  const times = new Map<string, number>();
  const isSkipped = (path: string): boolean =>
    path === output ||
    NOT_A_SOURCE.test(basename(path)) ||
    (OTHER_TOOL.test(basename(path)) && isFile(join(dirname(path), 'package.json'))) ||
    (!isFile(path) &&
      (outputsOf(dirname(path)).includes(path) || existsSync(join(path, 'history.jsonl'))));
  for (const { source, isIgnored } of inputs) {
    if (source === null || (!contains(source, directory) && isSkipped(source))) continue;
    for (const file of filesBelow(source, isSkipped)) {
      const copy = join(output, relative(sources, file));
      const isEditedAsset =
        contains(sources, file) && existsSync(copy) && readText(copy) !== readText(file);
      if (!(isEditedAsset || isSource(file, directory)) || isIgnored?.(file)) continue;
      // Another package of a workspace has its own output, unless it is bundled into the program.
      const owners = ancestorsOf(dirname(file)).filter((one) => !contains(one, output));
      const product = owners.flatMap(outputsOf)[0] ?? output;
      const builtAt = times.get(product) ?? buildTime(product);
      times.set(product, builtAt);
      if (statSync(file).mtimeMs <= builtAt || IMPORTS_ORDEAL.test(readText(file) ?? '')) continue;
      throw new ImageNeeded(
        `the build output ${product} is older than ${file}`,
        `${buildRemedy(build)} (a clean build, if an incremental one writes nothing)`,
      );
    }
  }
  checkDeletedSources(build, output);
  return output;
}

/** A compiler leaves the output of a deleted source in place, where the program can still load it. */
function checkDeletedSources(build: LocalBuild, output: string): void {
  const { command, directory, inputs } = build;
  const { scripts } = readManifest(readText, directory);
  const name = /^(?:npm|pnpm|yarn)(?: run)? (\S+)$/.exec(command)?.[1] ?? '';
  if (scripts?.[`post${name}`] || !TRANSPILER.test(String(scripts?.[name] ?? command))) return;
  const isForeign = (path: string): boolean => /^(\.git|node_modules)$/.test(basename(path));
  const names = new Set(
    [...new Set([directory, ...inputs.flatMap(({ source }) => source ?? [])])]
      .flatMap((root) => filesBelow(root, (path) => path === output || isForeign(path)))
      .map((file) => parse(file).name),
  );
  const orphan = filesBelow(output, isForeign).find(
    (file) => file !== output && /\.[cm]?js$/.test(file) && !names.has(parse(file).name),
  );
  if (orphan === undefined) return;
  throw new ImageNeeded(
    `the build output ${orphan} has no source file`,
    `delete ${output} and ${buildRemedy(build)}`,
  );
}

/** The generated file or directory that holds the main module; undefined if that is a source. */
function outputWith(main: string, { directory, inputs }: LocalBuild): string | undefined {
  if (!contains(directory, main) || relative(directory, main).includes('node_modules'))
    return undefined;
  const untracked = (readText(join(directory, '.gitignore')) ?? '')
    .split('\n')
    .map((line) => resolve(directory, `./${line.trim()}`));
  const isInput = (path: string): boolean =>
    inputs.some(
      ({ source, isIgnored }) =>
        source !== null &&
        (contains(path, source) || (contains(source, path) && !isIgnored?.(main))),
    );
  const generated = ancestorsOf(main)
    .filter((path) => !contains(path, directory))
    .findLast(
      (path) =>
        outputsOf(dirname(path)).includes(path) || untracked.includes(path) || !isInput(path),
    );
  return generated ?? (hasTypeScriptTwin(main) ? main : undefined);
}

/** The existing output directories of a package. */
function outputsOf(directory: string): readonly string[] {
  const manifest = readText(join(directory, 'package.json'));
  if (manifest === null) return [];
  const settings = `${readText(join(directory, 'tsconfig.json'))}\n${manifest}`.replace(
    /^[^\S\r\n]*\/\/.*/gm,
    '',
  );
  const named =
    settings.match(/(?<="outDir"\s*:\s*"|--out-?dir[= ]|(babel|swc) [^"]*-d )[\w./-]+/gi) ?? [];
  return [...named, ...OUTPUT_NAMES]
    .map((name) => resolve(directory, name))
    .filter((path) => path !== directory && existsSync(path) && !isFile(path));
}

/** Beside a `src` directory, plain JavaScript is a script or a test's client, and not a source. */
function isSource(file: string, directory: string): boolean {
  if (COMPILED.test(file)) return true;
  const isInSources = /(^|\/)src\//.test(relative(directory, file));
  if (!CODE.test(file)) return isInSources && /\.(json|graphql|proto|sql)$/.test(file);
  if (file.endsWith('.d.ts') || hasTypeScriptTwin(file)) return false;
  return isInSources || !existsSync(join(directory, 'src'));
}

function hasTypeScriptTwin(file: string): boolean {
  return file.endsWith('js') && isFile(file.replace(/js$/, 'ts'));
}

/** An incremental build rewrites only some files, so the newest one counts. */
function buildTime(output: string): number {
  return filesBelow(output, (path) => basename(path) === 'node_modules')
    .filter((file) => file === output || CODE.test(file))
    .reduce((latest, file) => Math.max(latest, statSync(file).mtimeMs), 0);
}

function filesBelow(path: string, isSkipped: (path: string) => boolean): readonly string[] {
  if (isFile(path)) return [path];
  try {
    return readdirSync(path)
      .map((name) => join(path, name))
      .filter((child) => !isSkipped(child) && (isFile(child) || lstatSync(child).isDirectory()))
      .flatMap((child) => filesBelow(child, isSkipped));
  } catch (error) {
    // A database's bind mount often belongs to another user.
    if ((error as NodeJS.ErrnoException).code === 'EACCES') return [];
    throw error;
  }
}

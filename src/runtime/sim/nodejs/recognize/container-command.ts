// Translates the command of a container into one that runs the project's own files.

import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, posix, resolve } from 'node:path';
import { isFile } from '../../../../base/node-package.ts';
import type { ServerMount, ServerProcess } from '../../../implementation.ts';
import type { NodeCommand } from '../types.ts';
import {
  cannotSimulate,
  isNode,
  mainModuleCandidates,
  simpleWords,
  splitNodeArguments,
  type Variables,
} from './command-line.ts';
import {
  BUILD_REMEDY,
  checkLayout,
  contains,
  findFile,
  type Placement,
  placementsOf,
} from './container-files.ts';
import type { Image } from './dockerfile.ts';

interface Invocation {
  readonly words: readonly string[];
  readonly env: Variables;
}

interface Manifest {
  readonly main?: unknown;
  readonly dependencies?: Readonly<Record<string, unknown>>;
  readonly scripts?: Readonly<Record<string, unknown>>;
}

const COMMAND_REMEDY = 'set the command to node FILE';

/** Null if neither the image nor the command is Node.js. */
export function commandInContainer(image: Image, process: ServerProcess): NodeCommand | null {
  const { mounts = [], entrypoint, workingDir = image.workingDir } = process.container ?? {};
  const command = process.args.length > 0 || entrypoint ? process.args : image.command;
  const outer = unwrap({
    words: [...(entrypoint ?? image.entrypoint), ...command],
    env: { ...image.env, ...process.env },
  });
  const [first = ''] = outer.words;
  if (!image.isNodeImage && !isNode(first) && first !== 'npm') return null;
  const placements = placementsOf(
    image.steps,
    mounts.filter((mount) => !isData(mount)),
  );
  const inner = first === 'npm' ? npmScript(outer, readManifest(placements, workingDir)) : outer;
  const [program = 'node', ...rest] = inner.words;
  if (!isNode(program)) {
    throw cannotSimulate(`expected a command that starts node, got ${program}`, COMMAND_REMEDY);
  }
  const { script, args, env } = splitNodeArguments(rest, inner.env);
  const { path, file } = findMainModule(placements, posix.resolve(workingDir, script));
  const toHost = (other: string): string =>
    resolve(dirname(file), posix.relative(posix.dirname(path), other));
  checkLayout(
    placements.filter(({ target }) => target !== path),
    toHost,
  );
  const holder = [...image.volumes, ...mounts.filter(isData).map(({ target }) => target)].find(
    (target) => posix.basename(target) !== 'node_modules' && contains(target, path),
  );
  if (holder !== undefined)
    throw cannotSimulate(`${path} is in the volume ${holder}`, 'keep only data in volumes');
  const cwd = toHost(workingDir);
  checkEnvFile(placements, workingDir, cwd);
  const home = workingDir === '/' ? posix.dirname(path) : workingDir;
  const container = {
    directories: home === '/' ? [] : [{ path: home, local: toHost(home) }],
    volumes: image.volumes,
    parents: first === 'npm' ? ['npm'] : [],
  };
  return { file: realpathSync(file), args, env, cwd, container };
}

/** In place, `dotenv` would load a developer's settings that the container does not have. */
function checkEnvFile(placements: readonly Placement[], workingDir: string, cwd: string): void {
  const file = resolve(cwd, '.env');
  if (!isFile(file) || findFile(placements, posix.join(workingDir, '.env')) !== null) return;
  if (readManifest(placements, workingDir).dependencies?.['dotenv'] === undefined) return;
  throw cannotSimulate(`dotenv would load ${file}, which is not in the container`, 'move the file');
}

/** A volume, or a writable bind mount of a directory that is empty or does not exist yet. */
function isData({ path, copyOf }: ServerMount): boolean {
  if (copyOf === undefined) return path === undefined;
  return !existsSync(copyOf) || (!isFile(copyOf) && readdirSync(copyOf).length === 0);
}

/** Removes init processes, and shells that only set variables and start one program. */
function unwrap({ words, env }: Invocation): Invocation {
  const [first = '', ...rest] = words;
  const [, key, value = ''] = /^(\w+)=(.*)$/s.exec(first) ?? [];
  if (key !== undefined) return unwrap({ words: rest, env: { ...env, [key]: value } });
  const name = posix.basename(first);
  if (['exec', 'env', 'tini', 'dumb-init', '--'].includes(name))
    return unwrap({ words: rest, env });
  const isShell = ['sh', 'bash', 'ash'].includes(name) && rest[0] === '-c';
  const inner = isShell ? simpleWords(rest[1] ?? '') : null;
  return inner === null ? { words, env } : unwrap({ words: inner, env });
}

/** The command behind `npm start` or `npm run NAME`. */
function npmScript({ words, env }: Invocation, { scripts }: Manifest): Invocation {
  const [name = '', separator = '--', ...args] = words.slice(words[1] === 'run' ? 2 : 1);
  if (!['run', 'start'].includes(words[1] ?? '') || separator !== '--') {
    throw cannotSimulate('expected npm start or npm run NAME, without flags', COMMAND_REMEDY);
  }
  const hook = [`pre${name}`, `post${name}`].find((each) => scripts?.[each] !== undefined);
  if (hook !== undefined) throw cannotSimulate(`npm would also run ${hook}`, COMMAND_REMEDY);
  const line = scripts?.[name] ?? (name === 'start' ? 'node server.js' : null);
  if (typeof line !== 'string') {
    throw cannotSimulate(`package.json has no script ${name}`, COMMAND_REMEDY);
  }
  const inner = simpleWords(line);
  if (inner === null) throw cannotSimulate(`the npm script ${name} needs a shell`, COMMAND_REMEDY);
  return unwrap({ words: [...inner, ...args], env });
}

function readManifest(placements: readonly Placement[], directory: string): Manifest {
  const file = findFile(placements, posix.join(directory, 'package.json'));
  try {
    return file === null ? {} : Object(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    throw cannotSimulate(`${file} is not valid JSON`, 'correct it');
  }
}

/** Returns its `path` in the container, and its `file` on this machine. */
function findMainModule(
  placements: readonly Placement[],
  script: string,
): { readonly path: string; readonly file: string } {
  const find = (base: string) =>
    mainModuleCandidates(base).flatMap((path) => {
      const file = findFile(placements, path);
      return file === null ? [] : { path, file };
    })[0];
  const found =
    find(script) ??
    find(posix.join(script, String(readManifest(placements, script).main ?? 'index.js')));
  if (found !== undefined) return found;
  throw cannotSimulate(`${script} is neither copied nor mounted from the project`, BUILD_REMEDY);
}

// Finds the files that make up a project, as Compose does, and returns their merged content.

import { basename, join, resolve } from 'node:path';
import { type FilePath, LocatedFile } from '../../../yaml/located-file.ts';
import { COMPOSE_NAMES } from '../../find-config.ts';
import { shownFile } from '../../place-in.ts';
import { listedFiles } from '../draft/find-files.ts';
import { OVERRIDE_NAMES } from '../draft/init-command.ts';
import { optionalEnvFile, withEnvFiles } from '../service/environment.ts';
import type { ProjectChoices } from '../types.ts';
import type { ComposeValue, Environment, Origin } from './compose-value.ts';
import type { Findings } from './findings.ts';
import { FileLoader } from './load-files.ts';
import { parseFile } from './parse-file.ts';
import type { ProjectFiles, ProjectPath } from './project-file.ts';

export interface ComposeSource {
  readonly file: LocatedFile;
  /** The position of the Compose content within the file; absent: the whole file. */
  readonly path?: FilePath;
  /** The absolute path of the file's folder. */
  readonly folder: string;
  /** The variables of the shell. */
  readonly environment: Environment;
  /** Absolute paths of the files to merge into it; absent: those that Compose would add. */
  readonly overrides?: readonly string[];
}

export function readTree(
  source: ComposeSource & Pick<ProjectChoices, 'root'>,
  files: ProjectFiles,
  findings: Findings,
): { readonly tree: ComposeValue; readonly environment: Environment } {
  const { file, path, folder, overrides, root = folder } = source;
  const first = join(folder, basename(file.path));
  if (path === undefined)
    findings.location = { root, paths: overrides === undefined ? first : [first, ...overrides] };
  const parse = (environment: Environment) =>
    parseFile(file, { folder, environment, findings }, path);
  const start = parse(source.environment);
  const beside = (name: string): ProjectPath => files.locate(start, name, name);
  const dotEnv = optionalEnvFile(beside('.env'));
  const outer = root === folder ? null : selectingVariables(source, root, beside, files);
  const variables = withEnvFiles(outer ?? source.environment, dotEnv, files);
  const name = parse(variables).field('name')?.scalar?.text ?? basename(folder);
  const projectName = name
    .toLowerCase()
    .replace(/[^a-z0-9_-]/g, '')
    .replace(/^[_-]+/, '');
  const environment: Environment = Object.assign(
    Object.create(null),
    { COMPOSE_PROJECT_NAME: projectName },
    variables,
  );
  const origin: Origin = { folder, environment, findings };
  const main = { path: beside(basename(file.path)).real, content: parse(environment) };
  const loader = new FileLoader(files);

  if (overrides !== undefined || !COMPOSE_NAMES.includes(basename(file.path))) {
    // The user named these files, so they may be anywhere.
    const named = (overrides ?? []).map((each) => ({
      path: beside(each).real,
      content: parseFile(new LocatedFile(shownFile(each)), origin),
    }));
    return { tree: loader.load([main, ...named]), environment };
  }
  const added = addedFiles(main.path, environment, beside);
  for (const { shown } of added)
    findings.note(start, `${shown} is merged into this file, as Compose does`);
  return {
    tree: loader.load([main, ...added.map((each) => loader.open(each, origin))]),
    environment,
  };
}

/** Compose also applies the `.env` of the folder `top` if it selects the file with `COMPOSE_FILE`. */
function selectingVariables(
  { file, environment }: ComposeSource,
  top: string,
  locate: (name: string) => ProjectPath,
  files: ProjectFiles,
): Environment | null {
  const dotEnv = { ...locate(join(top, '.env')), shown: shownFile(join(top, '.env')) };
  // The file may belong to another tool, and have another syntax.
  if (dotEnv.kind !== 'file' || !dotEnv.isInside) return null;
  if (!files.read(dotEnv, (text) => text.includes('COMPOSE_FILE'))) return null;
  const [first = ''] = listedFiles(withEnvFiles({}, [dotEnv], files));
  const isSelected = locate(resolve(top, first)).real === locate(basename(file.path)).real;
  return isSelected ? withEnvFiles(environment, [dotEnv], files) : null;
}

/** The rest of `COMPOSE_FILE` if that starts with the main file, and otherwise the override file. */
function addedFiles(
  main: string,
  environment: Environment,
  locate: (name: string) => ProjectPath,
): readonly ProjectPath[] {
  const [first, ...rest] = listedFiles(environment).map((name) => locate(name));
  if (first?.real === main) return rest;
  return OVERRIDE_NAMES.map((name) => locate(name))
    .filter(({ kind }) => kind !== 'missing')
    .slice(0, 1);
}

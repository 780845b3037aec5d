// Environment variables: those of the project, for interpolation, and those of a service.

import type { ComposeValue, Environment } from '../files/compose-value.ts';
import { parseEnvFile, parseRawEnvFile } from '../files/env-file.ts';
import { longForm } from '../files/merge.ts';
import type { ProjectFiles, ProjectPath } from '../files/project-file.ts';
import type { ComposeContext } from '../types.ts';

type Values = Readonly<Record<string, string>>;

/** The optional `.env` of a project, if it can be read. A pipe without a writer would block. */
export function optionalEnvFile(file: ProjectPath): readonly ProjectPath[] {
  const { kind, at, shown } = file;
  if (kind === 'special') {
    at.parts.origin.findings.note(
      at,
      `${shown} is ignored: it is not a regular file; set its variables in the shell`,
    );
  }
  return kind === 'file' ? [file] : [];
}

/** Adds the variables of files such as `.env`. Those of `environment` take precedence. */
export function withEnvFiles(
  environment: Environment,
  paths: readonly ProjectPath[],
  files: ProjectFiles,
): Environment {
  const found = paths.reduce<Values>(
    (earlier, path) =>
      files.read(path, (text) =>
        parseEnvFile(text, (name) => path.at.variable(name, 'unknown', environment), earlier),
      ),
    {},
  );
  // Without a prototype, `$constructor` is an unset variable like any other.
  return Object.assign(Object.create(null), found, environment);
}

/** `environment` takes precedence over `env_file`, even for a name that it leaves unset. */
export function readEnvironment(service: ComposeValue, context: ComposeContext): Values {
  const { files, findings, environment } = context;
  const own = readPairs(service.field('environment'));
  let fromFiles: Values = {};
  for (const entry of service.field('env_file')?.oneOrMore() ?? []) {
    findings.attempt(() => {
      const name = entry.isMap ? entry.field('path') : entry;
      if (name === null)
        throw entry.problem('env_file: expected a path', 'write it as path: ./app.env');
      const format = entry.field('format');
      if (format !== null && format.text() !== 'raw') throw format.invalid('raw');
      const path = files.locate(name);
      if (path.kind === 'missing' && entry.field('required')?.flag() === false) return;
      const parse = format === null ? parseEnvFile : parseRawEnvFile;
      const outer = (key: string) => entry.variable(key, 'unknown', environment) ?? own.get(key);
      const earlier = fromFiles;
      fromFiles = files.read(path, (text) => parse(text, outer, earlier));
      for (const [key, value] of Object.entries(fromFiles)) {
        if (value === earlier[key] || own.has(key)) continue;
        findings.variables.addFromFile({ name: key, value, place: entry.place }, 'unknown');
      }
    });
  }
  return definedValues([...Object.entries(fromFiles), ...own]);
}

/**
 * A map, or a list of `NAME=value`. A name without a value takes that of the shell or `.env`;
 * `environment` replaces those of the file that has the name.
 */
export function readPairs(
  pairs: ComposeValue | null,
  environment?: Environment,
): ReadonlyMap<string, string | undefined> {
  if (pairs === null) return new Map();
  const { findings } = pairs.parts.origin;
  const fields = longForm(pairs, 'environment').fields();
  return new Map(
    findings.each(fields, ([name, value]) => [
      [
        name,
        value.isNull ? value.variable(name, 'unknown', environment) : value.text(name),
      ] as const,
    ]),
  );
}

/** The last entry for each name, unless it has no value. */
export function definedValues(entries: Iterable<readonly [string, string | undefined]>): Values {
  return Object.fromEntries(
    [...new Map(entries)].flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  );
}

// Loads the files of a project into one tree: follows `include` and `extends`, and merges.

import { dirname } from 'node:path';
import { createMeter, LIMITS, type Meter } from '../../../base/input/limits.ts';
import { hintFor } from '../../../base/suggest.ts';
import { LocatedFile } from '../../../yaml/located-file.ts';
import { shownFile } from '../../place-in.ts';
import { optionalEnvFile, withEnvFiles } from '../service/environment.ts';
import type { ComposeValue, Origin } from './compose-value.ts';
import { extendService, mergeFiles } from './merge.ts';
import { parseFile } from './parse-file.ts';
import type { ProjectFiles, ProjectPath } from './project-file.ts';

const INCLUDED = ['services', 'volumes', 'networks', 'secrets', 'configs'];

export interface ParsedFile {
  /** The real path, by which cycles are recognized. */
  readonly path: string;
  readonly content: ComposeValue;
}

export class FileLoader {
  readonly #files: ProjectFiles;
  /** Files that each include the next one twice would otherwise take exponential time. */
  readonly #opened: Meter = createMeter(LIMITS.projectFiles);
  readonly #values: Meter = createMeter(LIMITS.projectValues);
  readonly #parsed = new Map<string, LocatedFile>();

  constructor(files: ProjectFiles) {
    this.#files = files;
  }

  /** Merges the files in their order. `including` are the files whose `include` led here. */
  load(parsed: readonly ParsedFile[], including: readonly string[] = []): ComposeValue {
    return parsed.map((file) => this.#resolved(file, [...including, file.path])).reduce(mergeFiles);
  }

  /** Parses a file of the project. Throws an `InputError`. */
  open(file: ProjectPath, origin: Origin): ParsedFile {
    this.#opened(1, file.at.place);
    const located =
      this.#parsed.get(file.path) ??
      new LocatedFile(shownFile(file.path), this.#files.read(file, String, LIMITS.config));
    this.#parsed.set(file.path, located);
    this.#values(located.valueCount, located.path);
    return { path: file.real, content: parseFile(located, origin) };
  }

  #resolved({ path, content }: ParsedFile, chain: readonly string[]): ComposeValue {
    const { findings } = content.parts.origin;
    const own = content.with({ content: new Map(content.fields()) });
    const included = findings.each(content.field('include')?.oneOrMore() ?? [], (entry) => [
      this.#included(entry, chain),
    ]);
    // A service may extend one that is included.
    const visible = { path, content: [...included, own].reduce(mergeFiles) };
    const services = content.field('services');
    if (services === null || !services.isMap)
      return included.length === 0 ? content : visible.content;
    const extended = [...services.entries].map(([name, service]) => {
      const whole = findings.attempt(() => this.#extended(service, visible, []));
      return [name, whole ?? service] as const;
    });
    const fields = new Map(content.entries).set(
      'services',
      services.with({ content: new Map(extended) }),
    );
    return [...included, content.with({ content: fields })].reduce(mergeFiles);
  }

  #included(entry: ComposeValue, chain: readonly string[]): ComposeValue {
    const names = (entry.isMap ? entry.field('path') : entry)?.oneOrMore() ?? [];
    const paths = names.map((name) => this.#locate(name));
    const [main] = paths;
    if (main === undefined) throw entry.problem('include: expected a path');
    const repeated = paths.find(({ real }) => chain.includes(real));
    if (repeated !== undefined) {
      const cycle = [...chain.slice(chain.indexOf(repeated.real)), repeated.real].map(shownFile);
      throw repeated.at.problem(
        `include cycle: ${cycle.join(' -> ')}`,
        'remove one of these includes',
      );
    }
    const directory = entry.field('project_directory');
    const folder =
      directory === null
        ? dirname(main.path)
        : this.#files.require(this.#files.locate(directory), 'folder');
    this.#files.require(main, 'file');
    const dotEnv = this.#files.locate(entry, `${folder}/.env`, shownFile(`${folder}/.env`));
    const envFiles =
      entry
        .field('env_file')
        ?.oneOrMore()
        .filter((name) => name.text() !== '/dev/null')
        .map((name) => this.#files.locate(name)) ?? optionalEnvFile(dotEnv);
    const { origin } = entry.parts;
    const environment = withEnvFiles(origin.environment, envFiles, this.#files);
    const parsed = paths.map((path) => this.open(path, { ...origin, folder, environment }));
    const project = this.load(parsed, chain);
    return project.with({
      content: new Map(project.fields().filter(([name]) => INCLUDED.includes(name))),
    });
  }

  /** `chain` names the services whose `extends` led here. */
  #extended(service: ComposeValue, file: ParsedFile, chain: readonly string[]): ComposeValue {
    const reference = service.field('extends');
    if (reference === null) return service;
    const link = `${service.key} (${shownFile(file.path)})`;
    if (chain.includes(link)) {
      const cycle = [...chain.slice(chain.indexOf(link)), link];
      throw reference.problem(
        `extends cycle: ${cycle.join(' -> ')}`,
        'remove one of these extends',
      );
    }
    const name = reference.isMap ? reference.field('service') : reference;
    if (name === null) throw reference.problem('extends: expected a service');
    const other = reference.field('file');
    const path = other === null ? null : this.#locate(other);
    const source =
      path === null
        ? file
        : this.open(path, { ...reference.parts.origin, folder: dirname(path.path) });
    const services = new Map(source.content.field('services')?.fields());
    const base = services.get(name.text());
    if (base === undefined) {
      const message = `${service.key} extends ${name.written}, which is not in ${shownFile(source.path)}`;
      throw name.problem(message, hintFor(name.text(), [...services.keys()]));
    }
    return extendService(this.#extended(base, source, [...chain, link]), service);
  }

  #locate(name: ComposeValue): ProjectPath {
    if (!isRemote(name.text())) return this.#files.locate(name);
    throw name.problem('remote Compose files are not supported', 'copy the file into the project');
  }
}

export function isRemote(path: string): boolean {
  return /^([a-z][a-z0-9+-]*:\/\/|git@|github\.com\/)/.test(path);
}

// Reads a Compose file: a subset of the Compose specification, of which every word is either done,
// or left out with a note, or refused with its line.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { InputError, messageOf } from '../../base/errors.ts';
import { hintFor } from '../../base/suggest.ts';
import { count as counted } from '../../base/text.ts';
import type { FilePath, LocatedFile } from '../../yaml/located-file.ts';
import { LocatedValue } from '../../yaml/located-value.ts';
import { COMPOSE_NAMES } from '../find-config.ts';
import { readEnvFile } from './env-file.ts';
import { interpolate, type Variables } from './interpolate.ts';
import { projectFile } from './project-file.ts';
import { readService } from './service.ts';
import type { ComposeContext, ComposeProject, ComposeService, ProjectChoices } from './types.ts';

const FIELDS = ['name', 'version', 'services', 'volumes', 'networks', 'secrets', 'configs'];

export interface ComposeSource extends ProjectChoices {
  readonly file: LocatedFile;
  /** Where in the file it stands; empty where that is all there is. */
  readonly path?: FilePath;
  /** The absolute path of the folder that its paths start from. */
  readonly folder: string;
  /** Of this machine. */
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** Throws an `InputError` that names the line of what cannot be done. */
export function readProject(source: ComposeSource): ComposeProject {
  /** Where each was first said, and how often. */
  const noted = new Map<string, { readonly place: string; count: number }>();
  const note = (at: LocatedValue, text: string): void => {
    const known = noted.get(text) ?? { place: at.place, count: 0 };
    known.count += 1;
    noted.set(text, known);
  };
  const { environment, ...about } = withDotEnv(source);
  const root = interpolated({ ...about, environment }, note);
  noteOverrides(root, source, note);
  for (const [name, at] of root.fields()) {
    if (FIELDS.includes(name) || name.startsWith('x-')) continue;
    const hint = name === 'include' ? 'write out what it includes' : hintFor(name, FIELDS);
    throw at.problem(`${name} is not done here`, hint);
  }
  checkNetworks(root.field('networks'), note);
  const listed = root.field('services')?.fields() ?? [];
  if (listed.length === 0) throw root.problem('the file has no services', 'add services:');
  const context: ComposeContext = {
    ...{ folder: about.folder, environment, note },
    files: { secrets: filesOf(root, 'secrets', about), configs: filesOf(root, 'configs', about) },
    volumes: volumesOf(root.field('volumes')),
  };
  const active = (environment['COMPOSE_PROFILES'] ?? '').split(',').map((each) => each.trim());
  const services = new Map<string, ComposeService>();
  for (const [name, at] of listed) {
    checkName(name, at);
    const profiles = (at.field('profiles')?.items() ?? []).map((profile) => profile.text());
    const isActive = (profile: string): boolean => active.includes(profile) || active.includes('*');
    if (profiles.length > 0 && !profiles.some(isActive)) {
      note(at, `${name} is left out: COMPOSE_PROFILES names none of its profiles`);
      continue;
    }
    const service = readService(at, context);
    if (service.replicas > 0) services.set(name, service);
  }
  if (services.size === 0) {
    const hint = 'name their profiles in COMPOSE_PROFILES, or take others';
    throw root.problem('no service of the file would be started', hint);
  }
  checkDependencies(services);
  const notes = [...noted].map(([text, { place, count }]) => {
    const more = count === 1 ? '' : ` (and at ${counted(count - 1, 'more place')})`;
    return `${place}: ${text}${more}`;
  });
  return { name: root.field('name')?.text() ?? null, services, notes };
}

/** As Compose has it; what would be the name of something else of a run is refused too. */
function checkName(name: string, at: LocatedValue): void {
  if (/^[A-Za-z0-9][A-Za-z0-9._-]*$/.test(name) && !name.endsWith('-sandbox')) return;
  const hint = 'take letters, digits, hyphens, dots and underscores';
  throw at.problem(`no service can be called ${name} here`, hint);
}

/** Variables come from `.env` beside the file too; those of this machine go before. */
function withDotEnv({ environment, ...source }: ComposeSource): ComposeSource {
  const path = join(source.folder, '.env');
  if (!existsSync(path)) return { ...source, environment };
  try {
    return { ...source, environment: { ...readEnvFile(path, environment), ...environment } };
  } catch (cause) {
    const hint = "quote a value that has a $ in it: PASSWORD='pa$5word'";
    throw new InputError({ message: `${path}: ${messageOf(cause)}`, hint, cause });
  }
}

function interpolated(
  { file, path = [], environment }: ComposeSource,
  note: ComposeContext['note'],
): LocatedValue {
  const variables: Variables = (name) => environment[name];
  const put = (value: unknown, at: FilePath): unknown => {
    if (Array.isArray(value)) return value.map((each, index) => put(each, [...at, index]));
    if (typeof value === 'object' && value !== null) {
      const entries = Object.entries(value).map(([name, each]) => [name, put(each, [...at, name])]);
      return Object.fromEntries(entries);
    }
    if (typeof value !== 'string' || !value.includes('$')) return value;
    const here = new LocatedValue(file, value, at);
    const missing = (name: string) => note(here, `${name} is not set: it is taken for nothing`);
    try {
      return interpolate(value, variables, missing);
    } catch (error) {
      throw here.problem(messageOf(error), 'set it here, in .env, or give it a default');
    }
  };
  const value = path.reduce<unknown>(
    (at, key) => (at as Record<string | number, unknown>)[key],
    file.value(),
  );
  return new LocatedValue(file, put(value, path), path);
}

/** Docker Compose merges such a file by itself. */
function noteOverrides(
  root: LocatedValue,
  { folder, path = [] }: ComposeSource,
  note: ComposeContext['note'],
): void {
  const names = COMPOSE_NAMES.map((name) => name.replace(/(?=\.ya?ml$)/, '.override'));
  const found = names.find((name) => existsSync(join(folder, name)));
  if (found === undefined || path.length > 0) return;
  note(root, `${found} is left out: what it says must stand in the file that is tested`);
}

/** All services are in one network; what else could be said of it is refused. */
function checkNetworks(networks: LocatedValue | null, note: ComposeContext['note']): void {
  const named = networks?.fields() ?? [];
  for (const [name, network] of named) {
    if (network.value === null) continue;
    const strange = network.fields().find(([key]) => key !== 'driver' && key !== 'name');
    if (strange === undefined && ['bridge', undefined].includes(network.field('driver')?.text())) {
      continue;
    }
    throw network.problem(
      `${strange?.[0] ?? 'the driver'} of network ${name} is not done here`,
      'every run has a bridge of its own; leave it out',
    );
  }
  const [, second] = named;
  if (second === undefined) return;
  note(second[1], 'all services are in one network here, and reach each other');
}

function volumesOf(volumes: LocatedValue | null): ReadonlySet<string> {
  const named = volumes?.fields() ?? [];
  for (const [name, volume] of named) {
    const strange = volume.value === null ? [] : volume.fields();
    const [first] = strange.filter(([key, at]) => key !== 'driver' || at.text() !== 'local');
    if (first === undefined) continue;
    const hint = 'every run has empty volumes of its own; leave it out';
    throw volume.keyProblem(first[0], `${first[0]} of volume ${name} is not done here`, hint);
  }
  return new Set(named.map(([name]) => name));
}

function filesOf(
  root: LocatedValue,
  kind: 'secrets' | 'configs',
  { folder }: Pick<ComposeSource, 'folder'>,
): ReadonlyMap<string, string> {
  return new Map(
    (root.field(kind)?.fields() ?? []).map(([name, at]) => {
      const file = at.isMap ? at.field('file') : null;
      if (file === null) throw at.problem(`${name} must come from a file`, 'write it as file: ./…');
      return [name, projectFile(folder, file, file.text())];
    }),
  );
}

function checkDependencies(services: ReadonlyMap<string, ComposeService>): void {
  for (const { name, at, after } of services.values()) {
    const missing = after.find(({ service, isNeeded }) => isNeeded && !services.has(service));
    if (missing !== undefined) {
      const hint = hintFor(missing.service, [...services.keys()]);
      throw (at.field('depends_on') ?? at).problem(
        `${name} depends on ${missing.service}, which is not there`,
        hint,
      );
    }
    if (reaches(services, name, name)) {
      throw (at.field('depends_on') ?? at).problem(
        `${name} waits for itself, by way of others`,
        'take one of them out of depends_on',
      );
    }
  }
}

function reaches(
  services: ReadonlyMap<string, ComposeService>,
  from: string,
  to: string,
  seen = new Set<string>(),
): boolean {
  if (seen.has(from)) return false;
  seen.add(from);
  const next = services.get(from)?.after ?? [];
  return next.some(({ service }) => service === to || reaches(services, service, to, seen));
}

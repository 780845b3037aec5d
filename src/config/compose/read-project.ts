// Reads a Compose project. Every field is supported, left out with a note, or refused with its
// position, and all problems are reported together.

import { LIMITS, overLimit } from '../../base/input/limits.ts';
import { hintFor } from '../../base/suggest.ts';
import type { ComposeValue } from './files/compose-value.ts';
import { Findings } from './files/findings.ts';
import { parseFile } from './files/parse-file.ts';
import { contains, ProjectFiles } from './files/project-file.ts';
import { type ComposeSource, readTree } from './files/project-tree.ts';
import { withOverrides } from './files/version-overrides.ts';
import { withHostGateway } from './host-gateway.ts';
import { withImplicitNames } from './implicit-names.ts';
import { withClosedJobInput } from './recognize/job-input.ts';
import { checkDependencies, withLinks } from './service/dependencies.ts';
import { withGuessedPorts } from './service/exposed-ports.ts';
import { checkKeys } from './service/fields.ts';
import { checkPrivileged } from './service/isolation.ts';
import { withSharedCopies } from './service/mounts.ts';
import { withNetworkSettings } from './service/network-settings.ts';
import { hostNamesOf, noteMergedAliases, subnetsOf } from './service/networks.ts';
import { readService } from './service/service.ts';
import { withBuiltImages, withPullPolicies } from './service/source.ts';
import type { ComposeContext, ComposeProject, ComposeService, ProjectChoices } from './types.ts';

const FIELDS = [
  'name',
  'version',
  'include',
  'services',
  'volumes',
  'networks',
  'secrets',
  'configs',
  'models',
];

/** The steps that need all started services. Ports decide what is a job, and links declare names. */
const ADJUSTMENTS = [
  withGuessedPorts,
  withClosedJobInput,
  withPullPolicies,
  withLinks,
  withImplicitNames,
  withNetworkSettings,
  withHostGateway,
  withSharedCopies,
];

const NO_PROFILE = 'COMPOSE_PROFILES lists none of its profiles';

/** Throws an `InputError` that lists every problem with its position. */
export function readProject(source: ComposeSource & ProjectChoices): ComposeProject {
  const { folder, root = folder, without = [], spares = [], version } = source;
  const findings = new Findings(Object.keys(source.environment));
  const top = contains(root, folder) ? root : folder;
  const files = new ProjectFiles(top);
  // Mounts from $PWD expect Compose to start in the project, but Ordeal can start anywhere.
  const shell = { ...source.environment, PWD: source.environment['PWD'] === top ? top : folder };
  const project = findings.attempt(() => {
    const { tree, environment } = readTree({ ...source, environment: shell }, files, findings);
    const overrides =
      version && parseFile(version.file, { folder, environment, findings }, version.path);
    const merged = overrides === undefined ? tree : withOverrides(tree, overrides);
    return projectOf({ tree: merged, environment, files, findings }, without, spares);
  });
  findings.throwProblems(without);
  const read = project as ComposeProject;
  return { ...read, notes: findings.notes, variables: findings.variables.all };
}

function projectOf(
  context: ComposeContext,
  without: readonly string[],
  spares: readonly string[],
): Omit<ComposeProject, 'notes' | 'variables'> {
  const { tree, findings } = context;
  checkKeys(tree, FIELDS);
  const listed = new Map(tree.field('services')?.fields());
  if (listed.size === 0) throw tree.problem('the file has no services', 'add services:');
  if (listed.size > LIMITS.projectServices.max) throw overLimit(tree.place, LIMITS.projectServices);
  for (const name of without.filter((each) => !listed.has(each))) {
    findings.report(
      tree.problem(`without: unknown service ${name}`, hintFor(name, [...listed.keys()])),
    );
  }
  const enabled = findings.each([...listed.values()], (at) => {
    if (!without.includes(at.key))
      return spares.includes(at.key) || isEnabled(at, context) ? [at] : [];
    findings.note(at.atKey, `${at.key} is excluded, as requested by "without"`);
    return [];
  });
  const read = findings.each(enabled, (at) => {
    const service = readService(at, context);
    checkPrivileged(service, context);
    return [service];
  });
  checkDependencies(read, [...enabled.map(({ key }) => key), ...without], context);
  const started = withBuiltImages(read).filter(({ replicas }) => replicas > 0);
  if (started.length === 0 && read.length === enabled.length) {
    throw tree.problem(
      'no service of the file would be started',
      'add their profiles to COMPOSE_PROFILES, or exclude fewer services',
    );
  }
  const names = new Set(started.map(({ name }) => name));
  const adjusted = ADJUSTMENTS.reduce<readonly ComposeService[]>(
    (all, adjust) => adjust(all, context),
    started,
  );
  const services = adjusted.map(
    (service): ComposeService => ({
      ...service,
      after: service.after.filter((dependency) => names.has(dependency.service)),
    }),
  );
  noteMergedAliases(services, context);
  const subnets = subnetsOf(services, context);
  const absent = [...listed.values()].filter(({ key }) => !names.has(key));
  const absentHosts = absent.flatMap(hostNamesOf);
  const whyAbsent = (at: ComposeValue): string => {
    if (without.includes(at.key)) return 'it is listed in "without"';
    return enabled.includes(at) ? 'it has 0 replicas' : NO_PROFILE;
  };
  const excluded = new Map(absent.map((at) => [at.key, whyAbsent(at)]));
  return {
    name: tree.field('name')?.text() ?? null,
    services: new Map(services.map((service) => [service.name, service])),
    ...(subnets.length === 0 ? {} : { subnets }),
    ...(absentHosts.length === 0 ? {} : { absentHosts, excluded }),
  };
}

function isEnabled(service: ComposeValue, { environment, findings }: ComposeContext): boolean {
  const active = (environment['COMPOSE_PROFILES'] ?? '').split(',').map((each) => each.trim());
  const profiles = (service.field('profiles')?.items() ?? []).map((profile) => profile.text());
  if (profiles.length === 0 || active.includes('*')) return true;
  if (profiles.some((profile) => active.includes(profile))) return true;
  findings.note(service, `${service.key} is excluded: ${NO_PROFILE}`);
  return false;
}

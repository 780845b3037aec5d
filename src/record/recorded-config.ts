// The YAML config of a recording: the user's system, with recorded actions instead of its rules.

import { realpathSync } from 'node:fs';
import { relative } from 'node:path';
import { Document, isPair, isScalar, visit } from 'yaml';
import { UsageError } from '../base/errors.ts';
import type { ChangeSource } from '../clients/changes/types.ts';
import { projectOfSystem } from '../config/compose/open-project.ts';
import { findChangeSource } from '../config/databases/find-change-source.ts';
import { isYaml, yamlPaths } from '../config/find-config.ts';
import { GUARANTEE_FIELDS } from '../config/guarantee.ts';
import { shownFile } from '../config/place-in.ts';
import type { ActionDefinition } from '../config/rules/definition.ts';
import { composeTargets, type RuleTargets } from '../config/rules/targets.ts';
import type { StepDefinition } from '../config/steps/definition.ts';
import { projectFolder } from '../registry/registry.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import { LocatedFile } from '../yaml/located-file.ts';
import { LocatedValue } from '../yaml/located-value.ts';
import { laterHttpPort } from './http-port.ts';

export type Actions = Readonly<Record<string, ActionDefinition>>;

export interface RecordedSystem {
  readonly name: string;
  /** The directory to which the paths in `fields` are relative. */
  readonly folder: string;
  readonly fields: Readonly<Record<string, unknown>>;
  /** The port for the requests, unless it is the service's first. */
  readonly port?: number | undefined;
}

export interface BaseSystem extends RecordedSystem {
  readonly targets: RuleTargets;
  readonly changes: ChangeSource;
}

const REPLACED = ['actions', 'checks', 'client', 'workloads', ...GUARANTEE_FIELDS];
const ONE_LINE_MAX = 70;

/** The system without its rules. Throws unless YAML defines it, with Compose. */
export function readBaseSystem({
  system,
  registry,
}: Pick<Chosen, 'system' | 'registry'>): BaseSystem {
  const { name } = system;
  const unsupported = new UsageError({
    message: `cannot record a command for ${name}: expected a Compose file, or an ordeal.yaml with compose`,
    hint: 'pass such a file with --config',
  });
  if (!system.source || registry.config === null || !isYaml(registry.config.path))
    throw unsupported;
  const folder = projectFolder(registry);
  const paths = yamlPaths(registry.config.path);
  const file = new LocatedFile(shownFile(paths[0] ?? ''));
  const files = paths.map((path) => `./${relative(folder, path)}`);
  const at =
    new LocatedValue(file).field('systems')?.field(name) ??
    new LocatedValue(file, { compose: files.length === 1 ? files[0] : files });
  if (at.field('compose') === null) throw unsupported;
  const targets = composeTargets(at, projectOfSystem(at, file, folder));
  if (targets.clientServices.length === 0) {
    throw at.problem(
      'cannot determine which service receives the requests of the command',
      'set clientServices in ordeal.yaml, which ordeal init writes',
    );
  }
  const changes = findChangeSource(at, targets);
  if (changes === null) {
    throw at.problem(
      'found no supported database: expected a service with PostgreSQL, MySQL, MariaDB or MongoDB',
      'for other stores, write actions and checks (docs/reference/business-rules.md)',
    );
  }
  const needsSession = at
    .field('setup')
    ?.items()
    .some((step) => step.field('session')?.value);
  const kept = Object.entries(at.value as object).filter(([key]) =>
    key === 'session' ? needsSession : !REPLACED.includes(key),
  );
  const fields = {
    ...Object.fromEntries(kept),
    nodes: targets.nodes.map((service) => service.name),
    clientServices: targets.clientServices.map((service) => service.name),
  };
  const ports = new Set(targets.clientServices.map((service) => laterHttpPort(service.ports)));
  // A step has one port for all services.
  const [port] = ports.size === 1 ? ports : [];
  return { name, folder, fields, port, targets, changes };
}

/** The text of a config in `directory`, which is by default the project's. */
export function configText(
  { name, folder, fields, port }: RecordedSystem,
  actions: Actions,
  directory: string = folder,
): string {
  const projectDirectory = relative(realpathSync(directory), realpathSync(folder)) || undefined;
  // A session that is kept for the setup must not replace the recorded logins.
  const shared = { ...('session' in fields && { session: false }), ...(port && { port }) };
  const entries = Object.entries(actions).map(([key, action]) => [key, withFields(action, shared)]);
  const systems = { [name]: { ...fields, actions: Object.fromEntries(entries) } };
  const document = new Document({ projectDirectory, systems }, { aliasDuplicateObjects: false });
  document.commentBefore =
    ' Recorded by `ordeal sweep -- COMMAND` (docs/applications/sweep-tests.md).';
  visit(document, {
    Collection(_, node) {
      const isFlat = node.items.every((item) => isScalar(isPair(item) ? item.value : item));
      node.flow = isFlat && JSON.stringify(node).length <= ONE_LINE_MAX;
    },
  });
  return document.toString({ lineWidth: 0 });
}

/** Adds `fields` to each request. */
function withFields(action: ActionDefinition, fields: object): ActionDefinition {
  const extend = (step: object): StepDefinition => ({ ...step, ...fields });
  return {
    ...(action.steps ? { ...action, steps: action.steps.map(extend) } : extend(action)),
    ...(action.reads && { reads: action.reads.map(extend) }),
  };
}

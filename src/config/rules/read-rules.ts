// Turns a system's `setup`, `session`, `actions` and `checks` into a workload and its client.

import { FOOTPRINTS } from '../../../checkers/footprints/reading.ts';
import { footprintsWorkload } from '../../../workloads/rules/footprints.ts';
import { rulesWorkload } from '../../../workloads/rules/rules.ts';
import type { Workload } from '../../../workloads/workload.ts';
import type { ClientMaker } from '../../clients/client-maker.ts';
import { type RulesParts, rulesClient } from '../../clients/rules/rules-client.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { findChangeSource } from '../databases/find-change-source.ts';
import type { SystemContext } from '../steps/context.ts';
import { readSession } from '../steps/read-session.ts';
import { capturedBy, readSteps } from '../steps/read-step.ts';
import { ConfigVariables } from '../variables.ts';
import { readActions } from './read-actions.ts';
import { readCheck } from './read-checks.ts';
import type { RuleTargets } from './targets.ts';

export interface Rules {
  /** Those of the checks and of footprints, as far as the system has them. The first is the default. */
  readonly workloads: readonly Workload[];
  readonly client: ClientMaker;
  /** The names of services, as configured or else as `ordeal init` would choose them. */
  readonly nodes: readonly string[];
  readonly clientServices: readonly string[];
}

/** Null if the system has no rules. Throws an `InputError` with the position. */
export function readRules(
  system: LocatedValue,
  folder: string,
  findTargets: () => RuleTargets,
): Rules | null {
  const [actionsAt, checksAt] = [system.field('actions'), system.field('checks')];
  if (actionsAt === null) {
    const only = checksAt ?? system.field('session') ?? setupOf(system);
    if (only === null) return null;
    throw only.problem(
      `${only.key} cannot be used without actions`,
      'see docs/reference/business-rules.md',
    );
  }
  for (const name of ['client', 'workloads']) {
    const field = system.field(name);
    if (field === null) continue;
    const hint = 'remove it, or define a second system for it';
    throw field.problem(`${name} cannot be combined with actions and checks`, hint);
  }
  const targets = findTargets();
  const { nodes, clientServices } = targets;
  if (clientServices.length === 0) {
    throw actionsAt.problem(
      'cannot determine which service receives these requests',
      'add the service to clientServices',
    );
  }
  const options = (system.field('options')?.items() ?? []).flatMap(
    (option) => option.field('name')?.text() ?? [],
  );
  const variables = new ConfigVariables(folder);
  const { setup, session, context } = readPreparation({
    system,
    targets,
    folder,
    variables,
    options,
    names: ['options'],
    sessionNames: null,
  });
  const actions = readActions(actionsAt, context);
  const checks =
    checksAt?.fields().map(([, at]) => readCheck(at, checksAt, actions, context)) ?? [];
  const source = findChangeSource(system, targets);
  const footprints = source && { workload: `${system.key}-${FOOTPRINTS}`, source };
  const workloads = workloadsOf(system.key, { footprints, setup, actions, checks });
  const workload = workloads[0]?.name;
  if (workload === undefined) {
    throw actionsAt.problem(
      'actions cannot be used without checks, unless the stack has PostgreSQL, MySQL, MariaDB or MongoDB',
      'add checks; see docs/reference/business-rules.md',
    );
  }
  return {
    workloads,
    client: rulesClient({ workload, footprints, setup, session, actions, checks, variables }),
    nodes: nodes.map((service) => service.name),
    clientServices: clientServices.map((service) => service.name),
  };
}

function workloadsOf(
  system: string,
  { footprints, setup, actions, checks }: Omit<RulesParts, 'workload' | 'session' | 'variables'>,
): readonly Workload[] {
  const loads = actions.map(({ load }) => load);
  const ofFootprints = footprints ? [footprintsWorkload(footprints.workload, loads)] : [];
  if (checks.length === 0) return ofFootprints;
  const rules = checks.map(({ rule }) => rule);
  const observationMs = Math.max(...checks.map(({ timeoutMs }) => timeoutMs));
  return [
    rulesWorkload(`${system}-rules`, loads, rules, observationMs, setup.length > 0),
    ...ofFootprints,
  ];
}

/** A `setup` that is a function is a hook of the system. */
function setupOf(system: LocatedValue): LocatedValue | null {
  const setup = system.field('setup');
  return setup?.isList ? setup : null;
}

/** The session may use what the setup captures before its first step with `session: true`. */
function readPreparation(
  base: SystemContext,
): Pick<RulesParts, 'setup' | 'session'> & { readonly context: SystemContext } {
  const [setupAt, sessionAt] = [setupOf(base.system), base.system.field('session')];
  const steps = setupAt?.items() ?? [];
  const login = steps.findIndex((step) => step.field('session')?.value === true);
  const early = (login < 0 ? steps : steps.slice(0, login)).flatMap((step) =>
    Object.keys(step.field('capture')?.value ?? {}),
  );
  const session =
    sessionAt && readSession(sessionAt, { ...base, names: ['client', ...base.names, ...early] });
  const sessionNames = session && capturedBy(session.steps);
  const setup = readSteps(setupAt, { ...base, sessionNames, role: 'setup' });
  return {
    setup,
    session,
    context: { ...base, sessionNames, names: [...base.names, ...capturedBy(setup)] },
  };
}

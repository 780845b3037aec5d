// `depends_on` and `links`: the order in which services start, and the names that links add.

import { hintFor } from '../../../base/suggest.ts';
import type { Dependency } from '../../../runtime/implementation.ts';
import type { ComposeValue } from '../files/compose-value.ts';
import { longForm } from '../files/merge.ts';
import type { ComposeContext, ComposeService, ServiceDependency } from '../types.ts';
import { checkKeys } from './fields.ts';

const CONDITIONS = new Map<string, Dependency['until']>([
  ['service_started', 'started'],
  ['service_healthy', 'healthy'],
  ['service_completed_successfully', 'completed'],
]);

export function readDependencies(
  service: ComposeValue,
  { findings }: ComposeContext,
): readonly ServiceDependency[] {
  const listed = service.field('depends_on');
  const declared = findings.each(
    listed === null ? [] : longForm(listed, 'depends_on').fields(),
    ([name, at]) => {
      checkKeys(at, ['condition', 'required', 'restart']);
      const condition = at.field('condition') ?? at;
      const until = condition === at ? 'started' : CONDITIONS.get(condition.text());
      if (until === undefined)
        throw condition.invalid(`one of ${[...CONDITIONS.keys()].join(', ')}`);
      return [{ service: name, until, isNeeded: at.field('required')?.flag() ?? true }];
    },
  );
  const linked = new Set(linksOf(service).map(({ target }) => target));
  for (const dependency of declared) linked.delete(dependency.service);
  return [
    ...declared,
    ...[...linked].map((name) => ({ service: name, until: 'started', isNeeded: true }) as const),
  ];
}

/** Whether other services depend on it, and all of them with `required: false`. */
export function isOptional({ name }: ComposeService, all: readonly ComposeService[]): boolean {
  const uses = all.flatMap(({ after }) => after).filter(({ service }) => service === name);
  return uses.length > 0 && uses.every(({ isNeeded }) => !isNeeded);
}

/** `db`, or `db:alias`. */
function linksOf(service: ComposeValue) {
  return (service.field('links')?.items() ?? []).map((at) => {
    const [target = '', alias = target] = at.text().split(':');
    return { at, target, alias };
  });
}

/** Adds the aliases of links to the services that they lead to. */
export function withLinks(
  services: readonly ComposeService[],
  { findings }: ComposeContext,
): readonly ComposeService[] {
  const targets = new Map(services.map(({ name }) => [name, name]));
  for (const { at, target, alias } of findings.each(services, (service) => linksOf(service.at))) {
    const other = targets.get(alias) ?? target;
    if (other === target) targets.set(alias, target);
    else {
      const hint = 'all services share one network in a test, so choose another alias';
      findings.report(
        at.problem(`the alias ${alias} would refer to both ${other} and ${target}`, hint),
      );
    }
  }
  return services.map((service) => {
    const added = [...targets].filter(
      ([alias, target]) => target === service.name && alias !== target,
    );
    return {
      ...service,
      aliases: [...new Set([...service.aliases, ...added.map(([alias]) => alias)])],
    };
  });
}

/** Reports cycles, and required dependencies that are not among the `known` names. */
export function checkDependencies(
  services: readonly ComposeService[],
  known: readonly string[],
  { findings, tree }: ComposeContext,
): void {
  const byName = new Map(services.map((service) => [service.name, service]));
  for (const { name, at, after } of services) {
    const place = at.field('depends_on') ?? at.field('links') ?? at;
    for (const { service, isNeeded } of after) {
      if (!isNeeded || known.includes(service)) continue;
      const problem = tree.field('services')?.field(service)
        ? place.problem(
            `${name} depends on ${service}, whose profiles are not active`,
            'add one of them to COMPOSE_PROFILES',
          )
        : place.problem(
            `${name} depends on ${service}, which is not defined`,
            hintFor(service, known),
          );
      findings.report(problem);
    }
    if (reaches(byName, name, name)) {
      findings.report(
        place.problem(`the dependencies of ${name} form a cycle`, 'remove one of them'),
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

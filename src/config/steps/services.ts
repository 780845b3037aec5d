// Finds the service that a step addresses.

import { hintFor } from '../../base/suggest.ts';
import type { Step } from '../../clients/steps/step.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { instancesOf } from '../compose/recognize/service-names.ts';
import { isComposed, type RuleService, type RuleTargets } from '../rules/targets.ts';

/** Throws an `InputError` with the position. */
export function servicesOf(
  at: LocatedValue,
  { services, clientServices }: RuleTargets,
): readonly RuleService[] {
  const named = at.field('service');
  const names = services.map(({ name }) => name);
  if (named === null) {
    if (at.field('command') === null || !services.every(isComposed)) return clientServices;
    throw at.problem('command needs a service', `add service: with one of ${names.join(', ')}`);
  }
  const found = services.filter(({ name }) => name === named.text());
  if (found.length > 0) return found;
  throw named.problem(`service: unknown service ${named.text()}`, hintFor(named.text(), names));
}

export function nodesOf(services: readonly RuleService[]): Step['nodes'] {
  return services.every(isComposed) ? services.flatMap(instancesOf) : 'all';
}

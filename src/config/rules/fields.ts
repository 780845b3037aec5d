// Checks that actions and checks have in common. Each throws an `InputError` with the position.

import { parseDuration } from '../../base/duration.ts';
import type { Json } from '../../base/json.ts';
import { hintFor } from '../../base/suggest.ts';
import { undeclaredOption } from '../../clients/template.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { portChoices, type RuleService } from './targets.ts';

export function checkName(at: LocatedValue, reserved: readonly string[]): void {
  if (reserved.includes(at.key)) {
    throw at.problem(`the name ${at.key} is reserved`, 'use another name');
  }
  if (!/^[a-z][\w-]*$/i.test(at.key)) {
    throw at.problem(
      `expected a name of letters, digits and hyphens, got ${JSON.stringify(at.key)}`,
    );
  }
}

/** The name of the only one of these fields that `at` has. */
export function theOneOf<Name extends string>(at: LocatedValue, names: readonly Name[]): Name {
  const found = names.filter((name) => at.field(name) !== null);
  if (found.length === 1) return found[0] as Name;
  const got = found.length === 0 ? 'none' : found.join(' and ');
  throw at.problem(`${nameOf(at)}: expected one of ${names.join(', ')}, got ${got}`);
}

/** Each of `services` must have the port that `at` names, or any port if it names none. */
export function checkPort(at: LocatedValue, services: readonly RuleService[]): void {
  const port = at.field('port');
  for (const service of services) {
    const { name, ports } = service;
    if (ports.length === 0) {
      const hint = `add \`expose: [PORT]\` to ${name} in the Compose file`;
      throw at.problem(`${nameOf(at)}: the service ${name} declares no port`, hint);
    }
    const names = portChoices(service);
    if (port === null || names.includes(port.text())) continue;
    throw port.problem(
      `${name} has no port ${port.text()}`,
      hintFor(port.text(), ports.map(String)),
    );
  }
}

export function checkOptions(at: LocatedValue, request: Json, declared: readonly string[]): void {
  const problem = undeclaredOption(request, declared);
  if (problem !== null) throw at.problem(`${nameOf(at)}: ${problem.message}`, problem.hint);
}

export function durationOf(at: LocatedValue | null): number | null {
  if (at === null) return null;
  const ms = parseDuration(at.text());
  if (ms !== null && ms > 0) return ms;
  throw at.problem(`${at.key}: expected a duration such as 500ms or 10s, got ${at.text()}`);
}

/** The name of an action or check, or the number of a step. */
function nameOf({ key }: LocatedValue): string {
  return /^\d+$/.test(key) ? `step ${Number(key) + 1}` : key;
}

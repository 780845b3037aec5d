// Reads `session`.

import type { Json } from '../../base/json.ts';
import type { ReadSession } from '../../clients/steps/session.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import type { SessionDefinition } from '../rules/definition.ts';
import { readMatches } from './conditions.ts';
import type { StepContext, SystemContext } from './context.ts';
import { readFieldPlaceholders, readTemplate } from './placeholders.ts';
import { capturedBy, readSteps } from './read-step.ts';

/** Throws an `InputError` with the position. */
export function readSession(at: LocatedValue, system: SystemContext): ReadSession {
  const definition = at.value as SessionDefinition;
  const context: StepContext = { ...system, role: 'session', sessionNames: null };
  const steps = readSteps(at.field('steps'), context);
  const names = [...context.names, ...capturedBy(steps)];
  const usesIn = (field: LocatedValue): readonly string[] =>
    readTemplate(field, field.value as Json, { ...context, names });
  for (const field of [at.field('basicAuth'), at.field('renewOn')])
    if (field !== null) usesIn(field);
  const early = (at.field('headers')?.fields() ?? []).filter(
    ([, field]) => !usesIn(field).some((name) => capturedBy(steps).includes(name)),
  );
  const loginHeaders = Object.fromEntries(early.map(([name, field]) => [name, field.text()]));
  const placeholders = readFieldPlaceholders(at, ['headers', 'basicAuth', 'renewOn'], names);
  return {
    definition,
    steps,
    placeholders,
    loginHeaders,
    renewOn: readMatches(at.field('renewOn')),
  };
}

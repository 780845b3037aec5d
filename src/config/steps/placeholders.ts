// Validates the placeholders of a step, and records its variables.

import type { Json } from '../../base/json.ts';
import { namesIn, variablesIn } from '../../clients/template.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { checkOptions } from '../rules/fields.ts';
import type { StepContext } from './context.ts';

/** Returns the placeholders that `template` uses. Throws an `InputError` for an unknown one. */
export function readTemplate(
  at: LocatedValue,
  template: Json,
  context: StepContext,
): readonly string[] {
  const { names, role } = context;
  const unknown = namesIn(template).find((name) => !names.includes(rootOf(name)));
  if (unknown !== undefined) {
    const known = names.map((name) => (name === 'options' ? '{options.NAME}' : `{${name}}`));
    const problem = role === 'check' ? 'an observation cannot use the' : 'unknown';
    throw at.problem(
      `${problem} placeholder {${unknown}}`,
      `${role === 'action' ? 'add it to values, ' : ''}capture it in an earlier step, or use one of ${known.join(', ')}`,
    );
  }
  context.variables.use(template, at.place, names);
  return knownNamesIn(at, template, context);
}

/** For a language with braces of its own, in which an unknown name is not an error. */
export function knownNamesIn(
  at: LocatedValue,
  template: Json,
  { names, options }: StepContext,
): readonly string[] {
  checkOptions(at, template, options);
  const all = [...namesIn(template), ...variablesIn(template).map(({ name }) => name)];
  return all.map(rootOf).filter((name) => names.includes(name));
}

function rootOf(name: string): string {
  return name.split('.')[0] ?? '';
}

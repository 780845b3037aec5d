// Validates the placeholders of a step, and records its variables.

import type { Json } from '../../base/json.ts';
import { closest } from '../../base/suggest.ts';
import { METHODS } from '../../clients/mapping/http-mapping.ts';
import type { LocatedPlaceholder } from '../../clients/steps/step.ts';
import { namesIn, rootOf, variablesIn } from '../../clients/template.ts';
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

/** The placeholders with a dot in these fields of `at`. Only the run can show whether they exist. */
export function readFieldPlaceholders(
  at: LocatedValue,
  keys: readonly string[],
  names: readonly string[],
): readonly LocatedPlaceholder[] {
  return keys.flatMap((key) => {
    const field = at.field(key);
    if (field === null) return [];
    const isCode = key === 'run' || key === 'command';
    const template = isCode ? [field.value].flat().map(withoutCode) : (field.value as Json);
    if (!isCode) checkSpelling(field, names);
    const allowsNull = ![...METHODS, 'headers', 'basicAuth'].includes(key) && !isCode;
    return namesIn(template)
      .filter(
        (name) => name.includes('.') && rootOf(name) !== 'options' && names.includes(rootOf(name)),
      )
      .map((name) => ({ name, allowsNull, at: field }));
  });
}

/** `{items[0]}` is no placeholder, and a query keeps an unknown `{walet.id}`. Both would be sent. */
function checkSpelling(field: LocatedValue, names: readonly string[]): void {
  const paths = JSON.stringify(field.value).matchAll(
    /(?<!\$)\{([a-z_][\w-]*)((?:\.[\w-]+|\[\d+\])+)\}/gi,
  );
  for (const [written, root = '', rest = ''] of paths) {
    // In a Redis key, braces may be a hash tag.
    const name = names.includes(root) ? root : field.key === 'redis' ? null : closest(root, names);
    const meant = `{${name}${rest.replace(/\[(\d+)\]/g, '.$1')}}`;
    if (name !== null && meant !== written)
      throw field.problem(`unknown placeholder ${written}`, `did you mean ${meant}?`);
  }
}

/** A command may contain a program with expressions such as `${user.id}` or `{process.pid}`. */
function withoutCode(word: unknown): string {
  return typeof word === 'string' ? word.replace(/\$\{|\{(process|client|page|offset)\./g, '') : '';
}

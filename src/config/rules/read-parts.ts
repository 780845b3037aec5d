// Reads the `parts` of an `allOrNothing` check. Each error is an `InputError` with the position.

import { EFFECT_KINDS } from '../../../checkers/rules/rule.ts';
import { hintFor } from '../../base/suggest.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { checkName } from './fields.ts';
import { observationSchemas } from './rules-schema.ts';

/** The definitions of the parts' observations: their own, or those of the checks that they name. */
export function partsOf(check: LocatedValue, checks: LocatedValue): readonly LocatedValue[] {
  const list = check.field('parts');
  const stray = [...Object.keys(observationSchemas), 'every'].flatMap(
    (name) => check.field(name) ?? [],
  )[0];
  if (list === null) {
    throw check.problem(
      `${check.key}: allOrNothing needs parts`,
      'list one observation for each store in parts; see docs/applications/distributed-transactions.md',
    );
  }
  if (stray?.key === 'every') {
    throw stray.problem(
      'every cannot be used with allOrNothing, because its parts are not one snapshot',
      'remove it',
    );
  }
  if (stray) throw stray.problem(`${stray.key} cannot be used beside parts`, 'move it into a part');
  const parts = list.isList
    ? list.items().map((name) => namedCheck(name, checks))
    : list.fields().map(([, part]) => part);
  for (const [index, part] of parts.entries()) {
    checkName(part, []);
    // Two copies of one observation always agree, so the check could never fail.
    const twin = parts.slice(0, index).find((other) => textOf(other) === textOf(part));
    if (twin === undefined) continue;
    throw list.problem(
      `the parts ${twin.key} and ${part.key} have the same observation`,
      'give each part its own service or query',
    );
  }
  return parts;
}

function namedCheck(name: LocatedValue, checks: LocatedValue): LocatedValue {
  const withIds = checks
    .fields()
    .filter(([, check]) => EFFECT_KINDS.some((kind) => check.field(kind) !== null));
  const [, found] = withIds.find(([key]) => key === name.text()) ?? [];
  if (found !== undefined) return found;
  throw name.problem(
    `parts: expected the name of a check of ids, such as one with exactlyOnce, got ${name.text()}`,
    hintFor(
      name.text(),
      withIds.map(([key]) => key),
    ),
  );
}

function textOf(part: LocatedValue): string {
  return JSON.stringify(Object.keys(observationSchemas).map((name) => part.field(name)?.value));
}

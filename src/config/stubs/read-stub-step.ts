// The step that observes a stub: `{ stub: payments }`.

import { hintFor } from '../../base/suggest.ts';
import type { RowSource } from '../../clients/steps/source.ts';
import { stubSource } from '../../clients/stubs/stub-source.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';

/** The rows are the requests that took effect. Throws an `InputError` with the position. */
export function readStubStep(at: LocatedValue, system: LocatedValue): RowSource {
  const field = at.field('stub') ?? at;
  const name = field.text();
  const known = (system.field('stubs')?.fields() ?? []).map(([key]) => key);
  if (!known.includes(name)) {
    const hint = known.length === 0 ? 'declare it in stubs' : hintFor(name, known);
    throw field.problem(`stub: unknown stub ${name}`, hint);
  }
  return stubSource(name);
}

// The services that a run left untested, which every verdict of a system of servers names.

import type { RunResults } from '../results/run.ts';

/** Up to two phrases, such as `services that received no fault: db, mailer`. */
export function untestedServices({ services }: Pick<RunResults, 'services'>): readonly string[] {
  if (services === undefined) return [];
  const phrase = (what: string, names: readonly string[]): readonly string[] =>
    names.length === 0 ? [] : [`services that got no ${what}: ${names.join(', ')}`];
  return [...phrase('fault', services.withoutFault), ...phrase('request', services.withoutRequest)];
}

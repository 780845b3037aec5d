// A service's `healthcheck`. The image supplies each field that the service omits.

import { InputError } from '../../../base/errors.ts';
import type { HealthTiming } from '../../../runtime/implementation.ts';
import type { ComposeValue } from '../files/compose-value.ts';
import type { ComposeContext } from '../types.ts';
import { durationOf } from './amounts.ts';
import { checkKeys } from './fields.ts';

const TIMING = {
  retries: 'retries',
  interval: 'intervalMs',
  timeout: 'timeoutMs',
  start_period: 'startPeriodMs',
  start_interval: 'startIntervalMs',
} as const;

/** Undefined: the image's command. Empty: no health check. */
export function readHealthcheck(service: ComposeValue): readonly string[] | undefined {
  const at = service.field('healthcheck');
  if (at === null) return undefined;
  checkKeys(at, ['test', 'disable', ...Object.keys(TIMING)]);
  if (at.field('disable')?.flag() === true) return [];
  const test = at.field('test');
  if (test === null) return undefined;
  if (!test.isList) return ['/bin/sh', '-c', test.text()];
  const [kind, ...words] = test.words();
  if (kind === undefined) return undefined;
  if (kind === 'NONE') return [];
  if (kind === 'CMD') return words;
  if (kind === 'CMD-SHELL') return ['/bin/sh', '-c', ...words];
  throw test.problem('test: expected CMD, CMD-SHELL or NONE as the first item', 'write ["CMD", …]');
}

/** An unreadable value gets a note and not an error, because earlier releases accepted any value. */
export function readHealthTiming(
  service: ComposeValue,
  { findings }: ComposeContext,
): Partial<HealthTiming> {
  const timing: Partial<Record<keyof HealthTiming, number>> = {};
  for (const [name, key] of Object.entries(TIMING)) {
    const at = service.field('healthcheck')?.field(name);
    if (!at) continue;
    try {
      timing[key] = key === 'retries' ? at.whole(0, Number.MAX_SAFE_INTEGER) : durationOf(at);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      const expected = key === 'retries' ? 'an integer' : 'a duration such as 1m30s';
      findings.note(at, `healthcheck.${name} is ignored: expected ${expected}`);
    }
  }
  return timing;
}

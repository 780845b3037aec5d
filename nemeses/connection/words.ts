// Connection faults in words.

import { unreachable } from '../../src/base/errors.ts';
import type { ExchangeEffect, ExchangeFault } from '../../src/runtime/abilities/exchanges.ts';
import type { Link } from '../../src/runtime/faults.ts';
import { ALL_CLIENTS } from '../../src/system/node-names.ts';
import { linksText } from '../parts/words.ts';

export function effectText(effect: ExchangeFault['effect']): string {
  switch (effect.type) {
    case 'lost-reply':
      return 'reply lost';
    case 'late-reply':
      return `reply up to ${effect.delayMs} ms late`;
    case 'reset':
      return 'reset after the request';
    case 'half-open':
      return `left half-open (${effect.gone} gone)`;
    case 'clean-close':
      return 'closed before the reply';
    case 'partial-reply':
      return 'closed within a pipeline';
    case 'idle-drop':
      return 'dropped while idle';
    case 'read-only':
      return 'turned read-only';
    case 'outage':
      return 'outage';
    case 'http-error':
      return `${effect.status} ${effect.when} the work`;
    default:
      return unreachable(effect);
  }
}

interface Targets {
  readonly plural: string;
  readonly none: string;
}

const EXCHANGES: Targets = { plural: 'exchanges', none: 'no exchange took place' };
const TARGETS: Partial<Record<ExchangeFault['effect']['type'], Targets>> = {
  'partial-reply': { plural: 'pipelined replies', none: 'no pipeline was recognised' },
  'idle-drop': { plural: 'idle periods', none: 'no connection was idle' },
  'read-only': { plural: 'writes', none: 'no database write was recognised' },
  outage: { plural: 'connections', none: 'no connection was open or attempted' },
};

/** What an effect chooses among, and counts. */
export function targetsOf({ type }: ExchangeFault['effect']): Targets {
  return TARGETS[type] ?? EXCHANGES;
}

/** `reply lost in 10 % of exchanges`. */
export function shareText(effects: readonly ExchangeEffect[], percent: number): string {
  const names = effects.map(effectText).join(', ');
  const [only] = effects;
  if (only === undefined || effects.length > 1) return `${names}, each at ${percent} %,`;
  return only.type === 'outage' ? names : `${names} in ${percent} % of ${targetsOf(only).plural}`;
}

/** `clients → app-1 app-2`. */
export function callsText(links: readonly Link[]): string {
  return linksText(
    links.map(({ from, to }) => ({ from: from === ALL_CLIENTS ? 'clients' : from, to })),
  );
}

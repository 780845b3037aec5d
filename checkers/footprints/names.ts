// Recognises stocks, statistics and sessions by their names, because a fault changes their rows alike.

import { tablesIn } from './facts.ts';

const HOLDING =
  /\b(balance|credits|stock|inventory|quantity|qty|seats|available|reserved|booked|on hand)\b/;
/** A `stock_log` or a `transaction_log` is a ledger. */
const INCIDENTAL =
  /\b(audit|stat|statistic|metric|analytic|attempt|throttle|rate ?limit(er)?|(access|activity|audit|error|event|request) ?log)s?\b|^logs?$/;

/** Whether the column of this update holds money or goods. */
export function isHolding(effect: string): boolean {
  return HOLDING.test(lastWords(effect));
}

/** Whether the table of this effect may count attempts, or miss a request. */
export function isIncidental(effect: string): boolean {
  return tablesIn([effect]).some((table) => INCIDENTAL.test(lastWords(table)));
}

/** Whether a new user lacks only a session, which a login supplies. */
export function lacksOnlySession(stored: readonly string[], missing: readonly string[]): boolean {
  const inserts = (effect: string, table: RegExp): boolean =>
    effect.startsWith('+') && table.test(lastWords(effect));
  return (
    stored.some((effect) => inserts(effect, /\busers?$/)) &&
    missing.every((effect) => inserts(effect, /(?<!(checkout|payment) )\bsessions?$/))
  );
}

/** `shop.RateLimits` becomes `rate limits`. */
function lastWords(name: string): string {
  return name
    .slice(name.lastIndexOf('.') + 1)
    .replace(/(?<=[a-z])(?=[A-Z])|_/g, ' ')
    .toLowerCase();
}

// Separates the checkers that had nothing to check from those that a result lists as checked.

import type { IdleCheckers } from '../../verdict/idle-checkers.ts';

export function activeCheckers<T>(
  checkers: Readonly<Record<string, T>>,
  idle: IdleCheckers = {},
): readonly (readonly [name: string, result: T])[] {
  return Object.entries(checkers).filter(([name]) => !Object.hasOwn(idle, name));
}

/** "lease-exclusion had nothing to check: no grant had a lease". */
export function idleTexts(idle: IdleCheckers = {}): readonly string[] {
  return Object.entries(idle).map(([name, reason]) => `${name} had nothing to check: ${reason}`);
}

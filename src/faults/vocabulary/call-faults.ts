// The faults of calls between services. A sweep injects each one at a point, and `ordeal run`
// injects its counterpart under load. Both read this list.

import type { ExchangeEffect, HttpError } from '../../runtime/abilities/exchanges.ts';

/** Long enough for drivers to exhaust their retries, and for blocking reads to time out. */
export const OUTAGE_MS = 10_000;

/** How `ordeal run` generates a call fault. */
export type UnderLoad =
  /** A `connection` fault with only this effect. A change of `rank` or `weight` changes seeds' plans. */
  | {
      readonly as: 'single';
      readonly type: ExchangeEffect['type'];
      readonly rank: number;
      readonly weight: number;
    }
  /** These effects share one `connection` fault, because a stack may offer no target for some. */
  | { readonly as: 'combined'; readonly effect: ExchangeEffect }
  /** A `connection` fault at the end of an application's run. */
  | { readonly as: 'closing'; readonly effect: ExchangeEffect; readonly durationMs: number }
  /** The errors with a `rank` share the usual `http` fault. The others have turns of their own. */
  | { readonly as: 'http'; readonly error: HttpError; readonly rank?: number }
  /** Other faults of this nemesis already cause it. */
  | { readonly as: 'implied'; readonly nemesis: string };

/** In the order of a sweep: cheapest first. */
export const callFaults = {
  'lost-request': [{ as: 'single', type: 'half-open', rank: 4, weight: 1 }],
  'lost-reply': [
    { as: 'single', type: 'lost-reply', rank: 1, weight: 3 },
    { as: 'single', type: 'reset', rank: 2, weight: 3 },
  ],
  // A correct caller may take these as refusals, so only a written plan sends them after the work.
  error: [
    { as: 'http', error: { status: 503, when: 'before' }, rank: 2 },
    { as: 'http', error: { status: 429, when: 'before' }, rank: 3 },
  ],
  'clean-close': [{ as: 'combined', effect: { type: 'clean-close' } }],
  'error-500': [{ as: 'http', error: { status: 500, when: 'after' }, rank: 1 }],
  'error-504': [{ as: 'http', error: { status: 504, when: 'after' } }],
  'partial-reply': [{ as: 'combined', effect: { type: 'partial-reply' } }],
  // A late reply holds one request while others run, and while its client times out and retries.
  hold: [{ as: 'implied', nemesis: 'connection' }],
  'early-retry': [{ as: 'implied', nemesis: 'connection' }],
  'idle-drop': [{ as: 'combined', effect: { type: 'idle-drop' } }],
  // Under load, a fault hits a share of all calls for several seconds.
  'repeated-loss': [{ as: 'implied', nemesis: 'connection' }],
  'repeated-error': [{ as: 'implied', nemesis: 'http' }],
  'late-reply': [{ as: 'single', type: 'late-reply', rank: 3, weight: 2 }],
  'read-only': [{ as: 'combined', effect: { type: 'read-only' } }],
  outage: [{ as: 'closing', effect: { type: 'outage' }, durationMs: OUTAGE_MS }],
  kill: [{ as: 'implied', nemesis: 'kill' }],
  'callee-kill': [{ as: 'implied', nemesis: 'kill' }],
  'callee-power': [{ as: 'implied', nemesis: 'power' }],
  // A paused callee gets its requests late, whether or not their callers are still waiting.
  'late-request': [{ as: 'implied', nemesis: 'pause' }],
  'slow-long': [{ as: 'implied', nemesis: 'pause' }],
  'slow-medium': [{ as: 'implied', nemesis: 'pause' }],
  'slow-short': [{ as: 'implied', nemesis: 'pause' }],
} as const satisfies Readonly<Record<string, readonly [UnderLoad, ...UnderLoad[]]>>;

export type CallEffect = keyof typeof callFaults;

export const callEffects = Object.keys(callFaults) as readonly CallEffect[];

/** Each of these takes seconds. */
export const lastingEffects: readonly string[] = [
  'idle-drop',
  'repeated-loss',
  'repeated-error',
  'late-reply',
  'read-only',
  'outage',
] satisfies CallEffect[];

/** `late-request` comes first, because it measures the timeout from which the others take their length. */
export const delayEffects: readonly string[] = [
  'late-request',
  'slow-long',
  'slow-medium',
  'slow-short',
] satisfies CallEffect[];

/** A sweep tries these only at the writes of an action that changes several stores. */
export const commitEffects = [
  'callee-kill',
  'callee-power',
  ...delayEffects,
] as readonly CallEffect[];

/** The state of a pool or a buffer decides whether these are possible at a call. */
export const accidentalEffects: readonly string[] = [
  'idle-drop',
  'partial-reply',
] satisfies CallEffect[];

export function generatedAs<As extends UnderLoad['as']>(
  as: As,
): readonly Extract<UnderLoad, { as: As }>[] {
  return Object.values<readonly UnderLoad[]>(callFaults)
    .flat()
    .filter((each): each is Extract<UnderLoad, { as: As }> => each.as === as);
}

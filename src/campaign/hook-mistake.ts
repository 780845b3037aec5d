// A mistake in a hook would recur in other cells, so it ends a campaign as bad input.

import type { Attempt, CellResult } from './types.ts';

export const HOOK_CODE = 'hook';

export function isHookMistake({ end }: Attempt): boolean {
  return end.kind === 'harness' && end.code === HOOK_CODE;
}

/** Whether no attempt failed because of Ordeal or its environment. */
export function failedOnlyInHooks(results: readonly CellResult[]): boolean {
  return results
    .flatMap((result) => (result.ran ? result.attempts : []))
    .filter(({ end }) => end.kind === 'harness')
    .every(isHookMistake);
}

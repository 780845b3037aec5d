// The time limit of one attempt of a step. Unlike `within`, it needs no `AbortSignal.any`, which
// costs more than an HTTP request, and retains memory for as long as the outer signal lives.

import { setMaxListeners } from 'node:events';
import type { Clock } from '../../base/clock.ts';

const ENDED = new Error('the attempt has ended');

/** Resolves to null if the time is up or `outer` aborts first. The work's signal always aborts. */
export function withinLimit<Result>(
  clock: Clock,
  limitMs: number,
  outer: AbortSignal,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result | null> {
  if (outer.aborted) return Promise.resolve(null);
  return new Promise((resolve, reject) => {
    const controller = new AbortController();
    const end = (result: Result | null): void => {
      timer.cancel();
      outer.removeEventListener('abort', expire);
      resolve(result);
      controller.abort(ENDED);
    };
    const expire = (): void => end(null);
    const timer = clock.setTimer(limitMs, expire);
    // All logins of a run share one signal.
    setMaxListeners(0, outer);
    outer.addEventListener('abort', expire);
    work(controller.signal).then(end, (error: unknown) => {
      reject(error);
      expire();
    });
  });
}

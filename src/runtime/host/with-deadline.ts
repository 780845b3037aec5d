// Waiting for others, but not for ever.

import { createRealClock } from '../../base/clock.ts';

/** Rejects once the time is up; the work itself goes on, since an engine cannot be told to stop. */
export async function withDeadline<T>(
  work: Promise<T>,
  deadlineMs: number,
  what: string,
): Promise<T> {
  let cancel = (): void => undefined;
  const deadline = new Promise<never>((_, reject) => {
    const timer = createRealClock().setTimer(deadlineMs, () =>
      reject(new Error(`${what} took longer than ${deadlineMs} ms`)),
    );
    cancel = () => timer.cancel();
  });
  try {
    return await Promise.race([work, deadline]);
  } finally {
    cancel();
  }
}

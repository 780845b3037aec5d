// Limits progress lines in a log that is not a terminal.

/** Often enough that neither a reader nor a CI watchdog takes the command for hung. */
const REPEAT_MS = 30_000;

/** Excludes names such as `n1` and `app-2`, and zero: a counter that leaves zero is news. */
const COUNTER = /(?<![\w.-])[1-9]\d*(?:[.,]\d+)*/g;

/** The filter passes a text that differs from the last passed one in more than counters, or is due. */
export function logThrottle(nowMs: () => number): (text: string) => boolean {
  let last: { readonly shape: string; readonly atMs: number } | null = null;
  return (text) => {
    const shape = text.replace(COUNTER, '#');
    if (last?.shape === shape && nowMs() - last.atMs < REPEAT_MS) return false;
    last = { shape, atMs: nowMs() };
    return true;
  };
}

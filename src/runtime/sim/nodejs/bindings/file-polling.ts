// `fs.watchFile`. As in libuv, it compares the results of `stat` at an interval, here in virtual time.

import { afterLoad } from './determinism/patching.ts';
import { binding, type Internal, load } from './internals.ts';

const { setTimeout, clearTimeout } = load('timers');
const { stat } = load('fs');
const { executionAsyncId } = load('async_hooks');
const COMPARED = ['ctimeMs', 'mtimeMs', 'birthtimeMs', 'size', 'mode', 'uid', 'gid', 'ino', 'dev'];

export function installFilePolling(): void {
  afterLoad('internal/fs/watchers', ({ StatWatcher, kFSStatWatcherStart }) => {
    StatWatcher.prototype[kFSStatWatcherStart] = function (
      path: string,
      isPersistent: boolean,
      intervalMs: number,
    ): void {
      load('internal/validators').validateUint32(intervalMs, 'interval');
      this._handle ??= startPolling(this, path, intervalMs);
      if (!isPersistent) this.unref();
    };
  });
}

/** Returns a replacement for the watcher's native handle. */
function startPolling(watcher: Internal, path: string, intervalMs: number): object {
  const bigint = Object.getOwnPropertySymbols(watcher).some(
    (key) => key.description === 'kUseBigint' && watcher[key],
  );
  const zeros = new (bigint ? BigInt64Array : Float64Array)(binding('fs').kFsStatsFieldsNumber);
  const missing = load('internal/fs/utils').getStatsFromBinding(zeros);
  let lastFound = missing;
  let lastState: string | undefined;
  const poll = (): void =>
    stat(path, { bigint }, (error: NodeJS.ErrnoException | null, status: Internal) => {
      if (watcher._handle === null) return;
      timer.refresh();
      const state = error?.code ?? COMPARED.map((key) => status[key]).join();
      const hasChanged = lastState === undefined ? error !== null : state !== lastState;
      const previous = lastFound;
      lastState = state;
      lastFound = status ?? lastFound;
      if (hasChanged) watcher.emit('change', status ?? missing, previous);
    });
  const timer: NodeJS.Timeout = setTimeout(poll, Math.min(intervalMs, 2 ** 31 - 1));
  poll();
  return {
    getAsyncId: executionAsyncId,
    ref: () => timer.ref(),
    unref: () => timer.unref(),
    close: () => clearTimeout(timer),
  };
}

// Shows the progress of a task: first the bytes read, then an estimate for the check.

import { statSync } from 'node:fs';
import { hostMonotonicMs } from '../../../base/clock.ts';
import { count, formatNumber } from '../../../base/text.ts';
import type { CheckObserver } from '../../../check/watched-source.ts';
import { showWork } from '../../long-work.ts';
import type { Output } from '../../output.ts';

const MEGABYTE = 1e6;

/** Shows nothing unless the task reads one regular file, whose size is known. */
export function showProgress(
  output: Output,
  paths: readonly string[],
): (CheckObserver & { close(): void }) | undefined {
  const [path = '-'] = paths;
  const stats = path === '-' ? undefined : statSync(path, { throwIfNoEntry: false });
  if (paths.length > 1 || stats?.isFile() !== true) return undefined;
  const { size } = stats;
  const since = hostMonotonicMs();
  let read = 0;
  let shown = showWork(output, 'read', () => {
    const [done, all] = [read, size].map((bytes) => formatNumber(Math.round(bytes / MEGABYTE)));
    return { done: `${done} of ${all} MB`, share: size === 0 ? 0 : read / size, detail: path };
  });
  return {
    read(bytes) {
      read += bytes;
    },
    judging(operations, effort) {
      const began = hostMonotonicMs();
      const expectedMs = (began - since) * effort;
      const done = count(operations, 'operation');
      // A check that takes longer than expected stays at 95 %.
      const share = (): number => Math.min(0.95, (hostMonotonicMs() - began) / expectedMs);
      shown.close();
      shown = showWork(output, 'check', () => ({ done, share: share() }));
    },
    close: () => shown.close(),
  };
}

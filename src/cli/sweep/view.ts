// The progress of a sweep, and its levels, suspects and violations as they are found.

import { type Clock, createRealClock } from '../../base/clock.ts';
import { count, formatNumber } from '../../base/text.ts';
import { span } from '../../report/line.ts';
import { levelSize } from '../../sweep/coverage-limits.ts';
import type { SweepObserver, SweepProgress } from '../../sweep/types.ts';
import { describeMap } from '../../system/cluster-map.ts';
import { type Standing, showWork } from '../long-work.ts';
import type { Output } from '../output.ts';

export interface SweepView {
  readonly observer: SweepObserver;
  close(): void;
}

export function startSweepView(output: Output, clock: Clock = createRealClock()): SweepView {
  let latest: SweepProgress = {
    points: 0,
    tried: 0,
    total: 0,
    violations: 0,
    activity: 'starting',
  };
  const standing = (): Standing => {
    const { points, tried, total, violations, activity } = latest;
    if (total === 0) return { done: activity, share: 0 };
    const found = violations === 0 ? '' : `, ${count(violations, 'violation')}`;
    return {
      done: `${formatNumber(tried)} of ${count(total, 'fault')} at ${count(points, 'point')}${found}`,
      share: total === 0 ? 0 : tried / total,
      // Faults reveal new points, and the slowest faults come last.
      isUnpredictable: true,
      ...(output.live === null
        ? { detail: activity }
        : { below: [[span('dim', `       ${activity}`)]] }),
    };
  };
  const printedLevels = new Set<string>();
  const observer: SweepObserver = {
    progress: (progress) => {
      latest = progress;
    },
    cluster: (map) => output.progress([span('dim', 'cluster'), `  ${describeMap(map)}`]),
    levels: (levels) => {
      for (const each of levels) {
        if (each.faults === null && each.estimatedMs === 0) continue;
        const isDecided = each.result === 'valid' || each.result === 'invalid';
        const text = ` ${each.level}: ${isDecided ? `${each.result}, ` : ''}${levelSize(each)}`;
        if (!printedLevels.has(text)) output.progress([span('dim', 'level '), text]);
        printedLevels.add(text);
      }
    },
    suspect: (text) => output.progress([span('unknown', 'suspect'), ` ${text}`]),
    violation: ({ text }) => output.progress([span('invalid', 'found '), ` ${text}`]),
    warning: (text) => output.progress([span('unknown', 'note  '), ` ${text}`]),
  };
  return { observer, close: showWork(output, 'sweep', standing, clock).close };
}

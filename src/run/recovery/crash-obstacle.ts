// Describes a service that keeps exiting as an obstacle to recovery.

import { isCrashLoop } from '../../../checkers/crash-loop.ts';
import { count } from '../../base/text.ts';
import type { NodeExit } from '../../runtime/types.ts';
import type { Obstacle } from './service.ts';

/**
 * `exit` is the latest of `exits` in a row. A service may exit by design if its code is 0, or if
 * the series began before any fault.
 */
export function crashObstacle(exit: NodeExit, exits: number, followsFault: boolean): Obstacle {
  const text = `${exit.node} crashed ${count(exits, 'time')} in a row: ${exit.reason}`;
  const isCertain = followsFault && exit.code !== 0 && isCrashLoop(exits);
  return { kind: 'crash-loop', text, isCertain, ops: [], exit };
}

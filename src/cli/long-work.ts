// The progress of searches, sweeps, campaigns and checks. A terminal redraws one line. A log gets a
// line when more than its counters change, or every 30 s:
//
//   seeds  ━━━━━━━━──────────── 400 of 1,000, about 12s left: 3 not valid

import { type ClockTimer, createRealClock } from '../base/clock.ts';
import { type Line, span } from '../report/line.ts';
import { logThrottle } from './log-throttle.ts';
import type { Output } from './output.ts';

/** Where work stands. */
export interface Standing {
  /** `400 of 1,000`. */
  readonly done: string;
  /** Of the whole work, from 0 to 1; what is left is reckoned from it. */
  readonly share: number;
  /** Set if `share` does not predict the remaining time. */
  readonly isUnpredictable?: boolean;
  /** What has come of it so far. */
  readonly detail?: string;
  /** Replaces the line's text in deciding whether a log gets it early. */
  readonly topic?: string;
  /** What a terminal shows below. */
  readonly below?: readonly Line[];
}

const REDRAW_MS = 250;
/** How often a log can get a line. Shorter work prints none. */
const LOG_POLL_MS = 5_000;
/** What is left is not reckoned from less. */
const RECKONED_FROM_MS = 1_000;
const BAR_COLUMNS = 20;

/** Shows where work stands until the handle is closed. `word` says what it is done with. */
export function showWork(
  output: Output,
  word: string,
  standing: () => Standing,
  clock = createRealClock(),
): { close(): void } {
  const { live, progress } = output;
  const began = clock.now();
  const elapsedMs = (): number => (clock.now() - began) / 1e6;
  const isNews = logThrottle(elapsedMs);
  const later = (): ClockTimer => {
    return clock.setTimer(live === null ? LOG_POLL_MS : REDRAW_MS, () => {
      const at = standing();
      if (live !== null)
        live.draw([lineOf(word, at, [...barOf(at.share), ' '], elapsedMs()), ...(at.below ?? [])]);
      else if (isNews(at.topic ?? `${at.done}: ${at.detail ?? ''}`))
        progress(lineOf(word, at, [], elapsedMs()));
      timer = later();
    });
  };
  let timer = later();
  return {
    close() {
      timer.cancel();
      live?.clear();
    },
  };
}

/** How much of something is done. */
export function barOf(share: number): Line {
  const full = Math.round(Math.min(1, share) * BAR_COLUMNS);
  return [span('command', '━'.repeat(full)), span('dim', '─'.repeat(BAR_COLUMNS - full))];
}

function lineOf(
  word: string,
  { done, share, detail = '', isUnpredictable = false }: Standing,
  bar: Line,
  elapsedMs: number,
): Line {
  const isReckoned = !isUnpredictable && share > 0 && share < 1 && elapsedMs >= RECKONED_FROM_MS;
  const left = isReckoned ? `, about ${roughly((elapsedMs * (1 - share)) / share)} left` : '';
  return [
    span('dim', `${word.padEnd(6)} `),
    ...bar,
    `${done}${left}${detail === '' ? '' : `: ${detail}`}`,
  ];
}

/** To two digits or so: `12s`, `5m`, `3h`. */
function roughly(milliseconds: number): string {
  const seconds = Math.ceil(milliseconds / 1_000);
  if (seconds < 100) return `${seconds}s`;
  const minutes = Math.round(seconds / 60);
  return minutes < 100 ? `${minutes}m` : `${Math.round(minutes / 60)}h`;
}

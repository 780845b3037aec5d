// The result of a run in which a server panicked. Its input is not a history, but the panics that
// the run found in the exits and logs of its nodes.

import { clip, sanitize } from '../src/base/text.ts';
import type { Anomaly, CheckResult } from './checker.ts';

export const PANIC = 'panic';

export const panicPromise =
  'No server dies of a fatal signal, panics, fails an assertion or logs a declared pattern.';

export const KIND_LENGTH_MAX = 160;
const LINE_LENGTH_MAX = 400;

export interface Panic {
  readonly node: string;
  /** Nanoseconds since the start of the run. */
  readonly time: number;
  /** The panic's line in the log, or the name of the signal if there is none. */
  readonly text: string;
  /** `SIGABRT`, `exit code 2`, or `logged` if the node may still be running. */
  readonly how: string;
  readonly lastLines: readonly string[];
}

/**
 * Reports the first panic of each kind; null without any. The `details` of an anomaly are `node`,
 * `time` and `lastLines`.
 */
export function checkPanics(panics: readonly Panic[]): CheckResult | null {
  const anomalies = new Map<string, Anomaly>();
  for (const { node, time, text, how, lastLines } of panics) {
    const kind = panicKind(text);
    if (anomalies.has(kind)) continue;
    const summary =
      text === how ? `${node} died of ${how}` : `${node} panicked (${how}): ${shown(text)}`;
    const details = { node, time, lastLines: lastLines.map(shown) };
    anomalies.set(kind, { kind, summary, ops: [], details });
  }
  return anomalies.size === 0 ? null : { verdict: 'invalid', anomalies: [...anomalies.values()] };
}

function shown(line: string): string {
  return clip(sanitize(line.replaceAll('\t', '    ')), LINE_LENGTH_MAX);
}

const TIMESTAMP =
  /(\d{4}[-/]\d\d[-/]\d\d[T ]|\d\d [A-Z][a-z]{2} \d{4} |([A-Z][a-z]{2} ){1,2} ?\d\d? )\d\d:\d\d:\d\d([.,]\d+)?(Z| UTC|[-+]\d\d:?\d\d)?/g;
const UUID = /\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b/gi;
const DIRECTORIES = /(?<![\w.@-])\/([\w.@-]+\/)+/g;
/** A source position, which is kept, or else a number or a word with a digit. */
const VARIABLE = /\b([\w-]+\.[a-z]{1,5}:\d+)|(?:\B-)?\b[a-z_]*\d\w*(?:\.\d\w*)*/gi;

/** The part of a signature after `panic/`. */
export function panicKind(text: string): string {
  return clip(sanitize(withoutValues(text).trim()), KIND_LENGTH_MAX);
}

/** Removes what differs between two occurrences of one error: times, ids, addresses and values. */
export function withoutValues(text: string): string {
  return text
    .replace(TIMESTAMP, '')
    .replace(/^thread '.*?' (\(\d+\) )?/, '')
    .replace(UUID, 'N')
    .replace(DIRECTORIES, '')
    .replace(/(?<=[ =(])"[^"\s]*"/g, '"…"')
    .replace(VARIABLE, (_, position?: string) => position ?? 'N')
    .replace(/\s+/g, ' ')
    .replace(/\bN(,? ?N\b)+/g, 'N');
}

// The user's code behind a failure, in words for terminals and browsers.

import { formatMoment } from '../../base/duration.ts';
import { clip } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { CallSite, Origin } from '../../run/findings/origin.ts';
import { faultText } from '../faults.ts';

const VALUE_LENGTH_MAX = 500;

export interface CodeAccount {
  readonly title: string;
  /** The calls and the decisive fault, in order. */
  readonly steps: readonly { readonly when: string; readonly text: string }[];
}

/** `app: INSERT INTO orders at app.js:8, called from app.js:13`. */
export function siteText({ node, name, stack }: CallSite): string {
  const [first, ...callers] = stack.map(({ file, line }) => `${file}:${line}`);
  if (first === undefined) return `${node}: ${name} (line unknown)`;
  const from = callers.length === 0 ? '' : `, called from ${callers.join(', ')}`;
  return `${node}: ${name} at ${first}${from}`;
}

/** Null if the origin has neither a request nor calls. */
export function codeAccountOf(
  { request, calls = [], causes }: Origin,
  faults: readonly FaultRecord[],
): CodeAccount | null {
  if (request === undefined && calls.length === 0) return null;
  const decisive = faults.filter(({ id }) =>
    causes.some(({ what }) => 'id' in what && what.id === id),
  );
  const events = [
    ...calls.map((call) => ({ time: call.time, text: siteText(call) })),
    ...decisive.map(({ id, kind, resolved, injectedAt }) => ({
      time: injectedAt,
      text: `fault ${id} begins: ${faultText(kind, resolved)}`,
    })),
  ].sort((a, b) => a.time - b.time);
  return {
    title:
      request === undefined
        ? "the last calls of the fault's targets, for any request"
        : `request #${request.operation}: ${request.f} ${clip(JSON.stringify(request.value), VALUE_LENGTH_MAX)}`,
    steps: events.map(({ time, text }) => ({ when: formatMoment(time), text })),
  };
}

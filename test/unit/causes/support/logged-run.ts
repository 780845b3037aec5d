// Finds the causes of a run that consists of the given results, events and files.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Anomaly } from '../../../../checkers/checker.ts';
import type { Secrets } from '../../../../src/base/secrets/secrets.ts';
import { causesOf } from '../../../../src/causes/causes.ts';
import type { Op } from '../../../../src/history/types.ts';
import type { RunResults } from '../../../../src/results/run.ts';
import { recordsOf } from '../../../../src/run/stored/run-records.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

export type Log = readonly (readonly [seconds: number, text: string])[];

export interface LoggedRun {
  readonly results: object;
  /** One for each second. */
  readonly events?: readonly Omit<Op, 'index' | 'time'>[];
  readonly logs?: Readonly<Record<string, Log>>;
  readonly statuses?: readonly object[];
  readonly secrets?: Secrets;
}

/** The texts by kind. */
export function causesIn(run: LoggedRun): Readonly<Record<string, string>> {
  const { results, events = [], logs = {}, statuses = [], secrets } = run;
  const directory = temporaryFolder('causes');
  const write = (name: string, lines: readonly object[]): void =>
    writeFileSync(join(directory, name), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  mkdirSync(join(directory, 'nodes'));
  write('status.jsonl', statuses);
  for (const [node, log] of Object.entries(logs)) {
    const lines = log.map(([seconds, text]) => ({ time: seconds * 1e9, event: 'output', text }));
    write(`nodes/${node}.log`, lines);
  }
  const history = events.map((event, index) => ({ ...event, index, time: index * 1e9 }));
  const all = { checkers: {}, doubts: [], faults: [], nodes: {}, phasesNs: {}, ...results };
  const records = recordsOf(
    directory,
    history,
    { operations: { read: { idempotent: true } } },
    undefined,
    secrets,
  );
  const causes = causesOf(all as unknown as RunResults, records, (text) => expect.fail(text));
  return Object.fromEntries(causes.map(({ kind, text }) => [kind, text]));
}

export function violation(checker: string, anomaly: Partial<Anomaly>): object {
  const anomalies = [{ kind: 'wrong', summary: '', ops: [], ...anomaly }];
  return { verdict: 'invalid', checkers: { [checker]: { verdict: 'invalid', anomalies } } };
}

export function reason(code: string, fields: object = {}): object {
  return { verdict: 'unknown', doubts: [{ code, text: 'it did not serve', ...fields }] };
}

/** The two events of an operation on `k1`. */
export function operation(
  request: Pick<Op, 'f'> & Partial<Op>,
  completion: Partial<Op> = {},
): readonly Omit<Op, 'index' | 'time'>[] {
  const invoke = { type: 'invoke', process: 0, key: 'k1', node: 'n1', ...request } as const;
  return [invoke, { ...invoke, type: 'ok', ...completion }];
}

export function everySecond(from: number, until: number, ...texts: readonly string[]): Log {
  return Array.from({ length: until - from }, (_, at) => from + at).flatMap((second) =>
    texts.map((text) => [second, text.replace('%d', String(second))] as const),
  );
}

// What the list of runs shows of each: read once and kept, because a finished run does not change.

import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { messageOf, OrdealError } from '../base/errors.ts';
import type { Json, JsonObject } from '../base/json.ts';
import { findingsOf } from '../report/failure/account.ts';
import { diagnosisSummary } from '../report/failure/diagnoses.ts';
import type { RunResults } from '../results/run.ts';
import { listRuns, RunFile, readStoredRun } from '../run/stored/stored-run.ts';
import type { RunSpec } from '../run/types.ts';
import { codedText } from '../verdict/coded-text.ts';

export interface RunSummary {
  /** The two parts of its path below the runs folder. */
  readonly system: string;
  readonly name: string;
  /** ISO 8601, UTC. */
  readonly startedAt: string;
  readonly spec: RunSpec;
  /** Null for a run that goes on, or was ended before it was judged. */
  readonly results: RunResults | null;
  /** The first thing wrong with it; empty where there is none. */
  readonly trouble: string;
  /** Milliseconds; null where nothing succeeded. */
  readonly p50: number | null;
  readonly p99: number | null;
}

/** A run whose files cannot be read: damaged, or of a newer format. */
export interface DamagedRun {
  readonly system: string;
  readonly name: string;
  /** What is wrong, and in which file. */
  readonly problem: string;
}

export interface ListedRuns {
  /** Newest first. */
  readonly runs: readonly RunSummary[];
  readonly damaged: readonly DamagedRun[];
}

export class RunSummaries {
  readonly #out: string;
  readonly #known = new Map<string, RunSummary>();

  constructor(out: string) {
    this.#out = out;
  }

  all(): ListedRuns {
    const runs: RunSummary[] = [];
    const damaged: DamagedRun[] = [];
    for (const directory of listRuns(this.#out)) {
      const read = this.#read(directory);
      if ('problem' in read) damaged.push(read);
      else runs.push(read);
    }
    runs.sort((a, b) => (a.startedAt < b.startedAt ? 1 : a.startedAt > b.startedAt ? -1 : 0));
    return { runs, damaged };
  }

  find(system: string, name: string): RunSummary | null {
    return this.all().runs.find((each) => each.system === system && each.name === name) ?? null;
  }

  #read(directory: string): RunSummary | DamagedRun {
    const results = join(directory, RunFile.results);
    const changed = existsSync(results) ? statSync(results).mtimeMs : 0;
    const id = `${directory}\n${changed}`;
    const known = this.#known.get(id);
    if (known !== undefined) return known;
    try {
      const summary = summaryOf(directory);
      if (summary.results !== null) this.#known.set(id, summary);
      return summary;
    } catch (error) {
      if (!(error instanceof OrdealError)) throw error;
      const problem = messageOf(error).replace(`${directory}/`, '');
      return { system: basename(dirname(directory)), name: basename(directory), problem };
    }
  }
}

function summaryOf(directory: string): RunSummary {
  const { test, results } = readStoredRun(directory);
  const finding = results === null ? undefined : findingsOf(results)[0];
  const latency = member(member(results?.checkers['stats']?.statistics, 'overall'), 'latencyMs');
  const where = finding?.anomaly.key === undefined ? '' : `key ${finding.anomaly.key}: `;
  return {
    system: basename(dirname(directory)),
    name: basename(directory),
    startedAt: test.startedAt,
    spec: test.spec,
    results,
    trouble:
      (results && diagnosisSummary(results)) ??
      (finding !== undefined
        ? `${where}${finding.anomaly.kind}: ${finding.anomaly.summary}`
        : (results?.doubts.slice(0, 1).map(codedText).join('') ?? '')),
    p50: numberOf(member(latency, 'p50')),
    p99: numberOf(member(latency, 'p99')),
  };
}

function member(json: Json | undefined, name: string): Json | undefined {
  if (json === undefined || json === null || typeof json !== 'object' || Array.isArray(json)) {
    return undefined;
  }
  return (json as JsonObject)[name];
}

function numberOf(json: Json | undefined): number | null {
  return typeof json === 'number' ? json : null;
}

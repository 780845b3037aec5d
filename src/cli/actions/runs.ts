// What `ordeal runs` does: what is stored, filtered, and removed where it is no longer wanted.

import { rmSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { Verdict } from '../../../checkers/checker.ts';
import { hostWallMs, timestampOf } from '../../base/clock.ts';
import { InputError, messageOf, UsageError } from '../../base/errors.ts';
import { count } from '../../base/text.ts';
import { type Line, span } from '../../report/line.ts';
import { idsOfRun } from '../../run/findings/findings.ts';
import { signatureOf } from '../../run/findings/signature.ts';
import { listRuns, mayGoOn, readStoredRun, type StoredRun } from '../../run/stored/stored-run.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import type { RunsOptions } from '../options/runs.ts';
import { shownPath } from '../shown-path.ts';

export async function run(
  { output }: CommandContext,
  _operands: readonly string[],
  given: RunsOptions,
): Promise<ExitCode> {
  const { prune, keep, json } = given;
  const filters = [given.verdict, given.olderThan, given.system, given.runtime];
  if (prune && filters.every((filter) => filter === null)) {
    throw new UsageError({
      message: '--prune would remove every run',
      hint: 'add a filter: --verdict valid, --older-than 30d or --system NAME',
    });
  }
  const { runs: all, damaged } = readAll(given.out);
  const chosen = select(all, given);
  const broken = selectDamaged(damaged, given);
  const doomed = prune ? chosen.slice(keep) : [];
  const removed = doomed.filter((run) => !mayGoOn(run));
  // Nobody can say what a damaged run was, so it goes only where that is asked for by name.
  const removedBroken = prune && given.verdict === 'damaged' ? broken.slice(keep) : [];
  for (const { directory } of [...removed, ...removedBroken]) {
    rmSync(directory, { recursive: true });
  }
  const shown = prune ? removed : chosen;
  const shownBroken = prune ? removedBroken : broken;
  if (removed.length < doomed.length) {
    const left = `kept ${count(doomed.length - removed.length, 'run')} that may still be in progress`;
    output.progress([span('dim', 'note  '), ` ${left}`]);
  }
  if (json) {
    const listed = [...shown.map(describe), ...shownBroken.map(describeDamaged)];
    const messages = damaged.map(({ message }) => message);
    output.json({ exitCode: exitCodes.valid, runs: listed, removed: prune, damaged: messages });
  } else {
    const number = count(shown.length + shownBroken.length, 'run');
    const head = `${prune ? 'removed ' : ''}${number} of ${all.length + damaged.length}`;
    output.result([[head], ...shown.map(line), ...shownBroken.flatMap(damagedLines)]);
  }
  return exitCodes.valid;
}

/** A folder of a run whose files cannot be read, and why. */
interface DamagedRun {
  readonly directory: string;
  /** The whole error message, with the path of the file. */
  readonly message: string;
  /** The same without the run's directory. */
  readonly problem: string;
}

/** One run that cannot be read keeps no other from being listed. */
function readAll(out: string): { readonly runs: StoredRun[]; readonly damaged: DamagedRun[] } {
  const runs: StoredRun[] = [];
  const damaged: DamagedRun[] = [];
  for (const directory of listRuns(out)) {
    try {
      runs.push(readStoredRun(directory));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      const message = messageOf(error);
      damaged.push({ directory, message, problem: message.replace(`${directory}/`, '') });
    }
  }
  return { runs, damaged };
}

/** Of a damaged run only its place is known: the folder of its system. */
function selectDamaged(
  damaged: readonly DamagedRun[],
  { system, runtime, verdict, olderThan }: RunsOptions,
): readonly DamagedRun[] {
  if ((verdict ?? 'damaged') !== 'damaged' || runtime !== null || olderThan !== null) return [];
  return damaged.filter(({ directory }) => system === null || systemOf(directory) === system);
}

function systemOf(directory: string): string {
  return basename(dirname(directory));
}

function describeDamaged({ directory, problem }: DamagedRun) {
  return { directory: shownPath(directory), verdict: 'damaged', problem };
}

function damagedLines({ directory, problem }: DamagedRun): Line[] {
  const name = `${systemOf(directory)}/${basename(directory)}`;
  return [[span('invalid', 'damaged'), `  ${name}`, span('dim', `  ${problem}`)]];
}

/** Newest first. */
function select(
  runs: readonly StoredRun[],
  { system, runtime, verdict, olderThan, newest }: RunsOptions,
): readonly StoredRun[] {
  const before = olderThan === null ? null : timestampOf(hostWallMs() - olderThan);
  return runs
    .filter(({ test }) => system === null || test.spec.system === system)
    .filter(({ test }) => runtime === null || test.spec.runtime === runtime)
    .filter((run) => verdict === null || verdictOf(run) === verdict)
    .filter(({ test }) => before === null || test.startedAt < before)
    .sort((a, b) => (a.test.startedAt < b.test.startedAt ? 1 : -1))
    .slice(0, newest ?? undefined);
}

function verdictOf({ results }: StoredRun): Verdict | 'partial' {
  return results === null ? 'partial' : results.verdict;
}

function describe(run: StoredRun) {
  const { spec, startedAt, version, commit = null } = run.test;
  const { system, workload, nemesis, runtime, seed, bugs } = spec;
  const signature = run.results === null ? null : signatureOf(run.results);
  const directory = shownPath(run.directory);
  const verdict = verdictOf(run);
  return {
    directory,
    verdict,
    signature,
    ids: run.results === null ? [] : idsOfRun(run.results),
    system,
    workload,
    nemesis,
    runtime,
    seed,
    bugs,
    startedAt,
    version,
    commit,
  };
}

function line(run: StoredRun): Line {
  const { verdict, ids, workload, nemesis, runtime, system } = describe(run);
  return [
    span(verdict === 'partial' ? 'dim' : verdict, verdict.padEnd(7)),
    `  ${system}/${basename(run.directory)}`,
    span('dim', `  ${workload}, ${nemesis.join('+') || 'no faults'}, ${runtime}`),
    ids.length === 0 ? '' : `  ${ids.join(', ')}`,
  ];
}

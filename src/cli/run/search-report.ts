// The result of a seed search or a hunt, for a terminal.

import { join } from 'node:path';
import { formatDuration } from '../../base/duration.ts';
import { count, formatNumber } from '../../base/text.ts';
import type { Evidence } from '../../campaign/summary.ts';
import type { AppliedGate } from '../../campaign/types.ts';
import { specOfResult } from '../../launch/search.ts';
import { corpusText } from '../../report/corpus.ts';
import { limitsSuffix, withKnownLines } from '../../report/gate.ts';
import { indent, type Line, span } from '../../report/line.ts';
import { reasonLine, warningLine } from '../../report/overview/run-warnings.ts';
import { repeatCommand, replayCommand } from '../../report/repeat-command.ts';
import { RunFile } from '../../run/stored/stored-run.ts';
import type { CorpusFolder } from '../../search/corpus-folder.ts';
import type { Group } from '../../search/groups.ts';
import type { SeedJob, SeedResult } from '../../search/seed-job.ts';
import type { Chosen } from '../../spec/choose-parts.ts';
import type { CodedText } from '../../verdict/coded-text.ts';
import { findingsOf, idOf, PASSED } from '../../verdict/outcome.ts';
import { gateOf } from '../../verdict/status.ts';
import { shownPath } from '../shown-path.ts';
import { drawnText } from './drawn-text.ts';

/** How many seeds of one group are listed. */
const SEEDS_SHOWN = 8;

export interface StoredSeed {
  readonly seed: number;
  readonly directory: string;
  /** How the stored run differed from the search's, or from its own replay. */
  readonly nondeterminism?: string | undefined;
}

interface Searched {
  /** That of the first seed. */
  readonly first: SeedJob;
  readonly chosen: Chosen;
  readonly gated: AppliedGate;
  readonly coverageLines: readonly Line[];
  readonly wallMs: number;
  readonly isInterrupted: boolean;
  readonly folder: CorpusFolder | null;
}

export function searchReport(
  results: readonly SeedResult[],
  groups: readonly Group[],
  stored: readonly StoredSeed[],
  about: Searched,
): readonly Line[] {
  const { wallMs, isInterrupted, folder, gated } = about;
  const { spec, roughness, open = [] } = about.first;
  const workload = open.includes('workload') ? 'all workloads' : spec.workload;
  const isSampled = about.first.isHunt === true && open.includes('nemesis');
  const planned = spec.plan === null ? 'no faults' : 'custom fault plan';
  const faults = isSampled ? 'all tolerated faults' : spec.nemesis.join(', ') || planned;
  const simulated = results.reduce((sum, result) => sum + result.simulatedSeconds, 0);
  const valid = results.filter(({ verdict }) => verdict === 'valid').length;
  const isViolated = gated.findings.some(({ kind }) => kind === 'violation');
  const worst = isViolated ? 'invalid' : gated.gaps.length > 0 ? 'unknown' : 'valid';
  const lines: Line[] = [
    [
      span(worst, worst),
      `  ${formatNumber(valid)} of ${count(results.length, 'seed')} of ${spec.system} valid`,
      span('unknown', limitsSuffix(worst, gated.limits)),
      span('dim', ` (${workload}, ${faults}, ${roughness})`),
    ],
    [
      `  ${formatNumber(Math.round(simulated))} simulated seconds in ${formatDuration(Math.round(wallMs))}${isInterrupted ? ', interrupted' : ''}`,
      span('dim', ` (${(simulated / (wallMs / 1000)).toFixed(0)}× real time)`),
    ],
    ...(folder === null ? [] : [corpusLine(folder)]),
    ...[
      ...(worst === 'unknown' ? ungroupedReasons(gated, groups).map(reasonLine) : []),
      ...gated.limits.map(warningLine),
    ].map((line) => indent(line, 2)),
    ...groups.flatMap((group) => groupLines(group, stored, about)),
  ];
  return withKnownLines([...lines, ...about.coverageLines], gated, spec.system, worst);
}

/** A group shows only the first reason of its seeds. */
function ungroupedReasons({ gaps }: AppliedGate, groups: readonly Group[]): readonly CodedText[] {
  return gaps
    .filter(({ code }) => groups.every(({ cause }) => cause !== code))
    .map(({ code, text, run }) => ({ code, text: run === undefined ? text : `${text} (${run})` }));
}

/** The name of inconclusive seeds repeats their text, which has its own line. */
function titleOf({ verdict, status, cause, id, name }: Group): string {
  if (verdict === 'unknown' && status === 'unknown') return `unknown: ${cause}`;
  return `${status === 'known' ? '(accepted) ' : ''}${id ?? name}`;
}

function corpusLine({ path, counts }: CorpusFolder): Line {
  return [`  corpus ${shownPath(path)}: ${corpusText(counts)}`];
}

function groupLines(group: Group, stored: readonly StoredSeed[], about: Searched): Line[] {
  const [first] = group.results;
  if (first === undefined) return [];
  const shown = group.results.slice(0, SEEDS_SHOWN);
  const more = group.results.length > SEEDS_SHOWN ? ', … (--json lists all)' : '';
  const kept = stored.filter(({ seed }) => group.results.some((result) => result.seed === seed));
  return [
    [],
    [
      span(gateOf(group.status), titleOf(group)),
      `  ${count(group.results.length, 'seed')}: ${shown.map(({ seed }) => seed).join(', ')}${more}`,
    ],
    [`  ${group.text}`],
    ...nondeterminismLines(group, kept),
    ...outsideLines(group, about.first.spec.system),
    ...shown.flatMap(({ seed, drew }): Line[] =>
      drew === null ? [] : [[span('dim', `  seed ${seed}: ${drawnText(drew)}`)]],
    ),
    ...kept.map(({ directory }, place): Line => {
      return [place === 0 ? span('heading', '  Files') : '       ', `   ${directory}`];
    }),
    [span('heading', '  Repeat'), '  ', span('command', commandFor(first, kept[0], about))],
  ];
}

function nondeterminismLines({ results }: Group, kept: readonly StoredSeed[]): Line[] {
  const first = [...results, ...kept].find(({ nondeterminism }) => nondeterminism !== undefined);
  if (first === undefined) return [];
  return [[span('unknown', '  nondeterminism: '), `seed ${first.seed}: ${first.nondeterminism}`]];
}

/** Where all of them broke what the system takes for granted, nothing is wrong with it. */
function outsideLines({ results }: Group, system: string): Line[] {
  const broken = results.map(({ outsidePromise = [] }) => outsidePromise);
  if (broken.some((one) => one.length === 0)) return [];
  return [...new Set(broken.flat())].map((that) => [
    span('unknown', '  outside its guarantees: '),
    `${system} assumes that ${that}`,
  ]);
}

/** The run that shows a finding or reason code. Null if no command repeats one. */
export function evidenceOf(
  cause: string | null,
  groups: readonly Group[],
  stored: readonly StoredSeed[],
  about: Searched,
): Evidence | null {
  const shows = ({ outcome = PASSED }: SeedResult): boolean =>
    findingsOf(outcome).some((each) => idOf(each) === cause) ||
    outcome.gaps.some(({ code }) => code === cause);
  const result =
    groups.find((group) => (group.id ?? group.cause) === cause)?.results[0] ??
    groups.flatMap(({ results }) => results).find(shows);
  if (result === undefined) return null;
  const kept = stored.find(({ seed }) => seed === result.seed);
  if (kept === undefined && result.spec !== undefined) return null;
  return { directory: kept?.directory ?? null, repeat: commandFor(result, kept, about) };
}

/** No command line expresses all that a hunt samples, so its runs are replayed. */
function commandFor(
  result: SeedResult,
  kept: StoredSeed | undefined,
  { first, chosen }: Searched,
): string {
  const config = chosen.request.config ?? null;
  if (result.spec !== undefined && kept !== undefined) {
    return replayCommand(result.spec, kept.directory, config);
  }
  const planFile = kept === undefined ? null : join(kept.directory, RunFile.plan);
  return repeatCommand(specOfResult(chosen, first, result), planFile, config);
}

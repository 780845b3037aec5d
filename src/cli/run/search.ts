// `ordeal run SYSTEM --runtime sim --seeds N`: many seeds, the failures grouped by what failed.

import { join } from 'node:path';
import { hostMonotonicMs, hostTimestamp } from '../../base/clock.ts';
import { formatDuration } from '../../base/duration.ts';
import { count, formatNumber } from '../../base/text.ts';
import { LineCounts } from '../../coverage/code/line-counts.ts';
import { Coverage } from '../../coverage/coverage.ts';
import { runSearch, specOfResult, storeSeed } from '../../launch/search.ts';
import { corpusText } from '../../report/corpus.ts';
import { type Line, span } from '../../report/line.ts';
import { repeatCommand, replayCommand } from '../../report/repeat-command.ts';
import { runDefaults } from '../../run/defaults.ts';
import { RunFile } from '../../run/stored-run.ts';
import type { CorpusFolder } from '../../search/corpus-folder.ts';
import { outcomeOfSearch } from '../../search/outcome.ts';
import { failureNameOf, type SeedJob, type SeedResult } from '../../search/seed-job.ts';
import type { Chosen } from '../../spec/choose-parts.ts';
import { gate } from '../../verdict/gate.ts';
import { nondeterminismOf } from '../../verdict/run-facts.ts';
import { saveCode } from '../coverage/code.ts';
import { type ExitCode, exitCodeOf } from '../exit-codes.ts';
import { showWork } from '../long-work.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';
import { drawnText } from './drawn-text.ts';
import { storeReport } from './report.ts';
import { storeCoverage } from './search-coverage.ts';

/** How many seeds of one group are listed, and how many of them are stored as runs. */
const SEEDS_SHOWN = 8;
const RUNS_STORED = 3;

const KEEPING = {
  doing: 'saving the results so far',
  left: 'the results were not saved',
};

/** Seeds that failed in the same way. */
interface Group {
  readonly name: string;
  readonly verdict: SeedResult['verdict'];
  readonly results: readonly SeedResult[];
}

/** What a hunt has and a search over given seeds has not. */
interface Hunt {
  /** It starts no more seeds after this time. */
  readonly budgetMs: number;
  /** Where its corpus is kept; null: nowhere. */
  readonly folder: CorpusFolder | null;
}

export async function search(
  output: Output,
  chosen: Chosen,
  first: SeedJob,
  { json, codeCoverage }: { readonly json: boolean; readonly codeCoverage?: boolean },
  { budgetMs, folder }: Hunt = { budgetMs: Number.POSITIVE_INFINITY, folder: null },
): Promise<ExitCode> {
  const { spec, roughness } = first;
  const { seeds = 1, out = runDefaults.out } = chosen.request;
  const began = hostMonotonicMs();
  const startedAt = hostTimestamp();
  const coverage = new Coverage();
  const code = codeCoverage ? new LineCounts() : undefined;
  let [done, failed] = [0, 0];
  const work = showWork(output, 'seeds', () => ({
    done: `${formatNumber(done)}${budgetMs === Number.POSITIVE_INFINITY ? ` of ${formatNumber(seeds)}` : ''}`,
    share: Math.max(done / seeds, (hostMonotonicMs() - began) / budgetMs),
    detail: `${formatNumber(failed)} not valid`,
  }));
  const { results, groups, stored, isInterrupted } = await interruptible(
    output,
    async (signal) => {
      const results = await runSearch(chosen, first, {
        folder,
        budgetMs,
        coverage,
        code,
        signal,
        onResult({ verdict }) {
          done++;
          if (verdict !== 'valid') failed++;
        },
      }).finally(() => work.close());
      const groups = groupResults(results);
      const stored = await storeFirsts(output, chosen, groups, first);
      return { results, groups, stored, isInterrupted: signal.aborted };
    },
    KEEPING,
  );
  if (folder?.note) output.progress([span('dim', 'note  '), ` ${folder.note}`]);
  const { system } = spec;
  const reached = storeCoverage(out, { system, startedAt, stored, coverage });
  if (code && reached.folder && done > 0) saveCode(output, reached.folder, system, code.files);
  const exitCode = exitCodeOf(
    gate(outcomeOfSearch(results, isInterrupted ? 'interrupted' : 'complete')),
  );
  const wallMs = hostMonotonicMs() - began;
  if (json) {
    const found = { seeds: results, groups, stored, corpus: folder?.counts ?? null };
    const { overview: coverage } = reached;
    output.json({ exitCode, isInterrupted, roughness, spec, ...found, coverage, wallMs });
  } else {
    output.result([
      ...searchReport(results, groups, stored, { first, chosen, wallMs, isInterrupted, folder }),
      ...reached.lines,
    ]);
  }
  return exitCode;
}

/** Violations first, then what shows nothing; the largest group first. */
function groupResults(results: readonly SeedResult[]): readonly Group[] {
  const groups = new Map<string, SeedResult[]>();
  for (const result of results) {
    if (result.verdict === 'valid') continue;
    const name = failureNameOf(result);
    groups.set(name, [...(groups.get(name) ?? []), result]);
  }
  const rank = (group: Group): number => (group.verdict === 'invalid' ? 0 : 1);
  return [...groups]
    .map(([name, members]): Group => {
      const verdict = members[0]?.verdict ?? 'unknown';
      return { name, verdict, results: members };
    })
    .sort((a, b) => rank(a) - rank(b) || b.results.length - a.results.length);
}

interface StoredSeed {
  readonly seed: number;
  readonly directory: string;
  /** How the stored run differed from the search's, or from its own replay. */
  readonly nondeterminism?: string | undefined;
}

/**
 * The first seeds of each group, run once more to be kept; the same seed gives the same run. What
 * the report tells first is kept last, so that `latest` is that.
 */
async function storeFirsts(
  output: Output,
  chosen: Chosen,
  groups: readonly Group[],
  first: SeedJob,
): Promise<readonly StoredSeed[]> {
  const stored: StoredSeed[] = [];
  const firsts = groups.flatMap((group) => group.results.slice(0, RUNS_STORED));
  for (const result of firsts.reverse()) {
    const { directory, results } = await storeSeed(chosen, first, result);
    storeReport(output, directory);
    stored.unshift({
      seed: result.seed,
      directory: shownPath(directory),
      nondeterminism: nondeterminismOf(results),
    });
  }
  return stored;
}

interface Searched {
  /** That of the first seed. */
  readonly first: SeedJob;
  readonly chosen: Chosen;
  readonly wallMs: number;
  readonly isInterrupted: boolean;
  readonly folder: CorpusFolder | null;
}

function searchReport(
  results: readonly SeedResult[],
  groups: readonly Group[],
  stored: readonly StoredSeed[],
  about: Searched,
): Line[] {
  const { wallMs, isInterrupted, folder } = about;
  const { spec, roughness, open = [] } = about.first;
  const workload = open.includes('workload') ? 'all workloads' : spec.workload;
  const isSampled = about.first.isHunt === true && open.includes('nemesis');
  const planned = spec.plan === null ? 'no faults' : 'custom fault plan';
  const faults = isSampled ? 'all tolerated faults' : spec.nemesis.join(', ') || planned;
  const simulated = results.reduce((sum, result) => sum + result.simulatedSeconds, 0);
  const valid = results.filter(({ verdict }) => verdict === 'valid').length;
  const worst = groups[0]?.verdict ?? (results.length === 0 ? 'unknown' : 'valid');
  return [
    [
      span(worst, worst),
      `  ${formatNumber(valid)} of ${count(results.length, 'seed')} of ${spec.system} valid`,
      span('dim', ` (${workload}, ${faults}, ${roughness})`),
    ],
    [
      `  ${formatNumber(Math.round(simulated))} simulated seconds in ${formatDuration(Math.round(wallMs))}${isInterrupted ? ', interrupted' : ''}`,
      span('dim', ` (${(simulated / (wallMs / 1000)).toFixed(0)}× real time)`),
    ],
    ...(folder === null ? [] : [corpusLine(folder)]),
    ...groups.flatMap((group) => groupLines(group, stored, about)),
  ];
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
      span(group.verdict, group.name),
      `  ${count(group.results.length, 'seed')}: ${shown.map(({ seed }) => seed).join(', ')}${more}`,
    ],
    [`  ${first.text}`],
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

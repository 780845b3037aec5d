// `ordeal run SYSTEM --runtime sim --seeds N`: many seeds, the failures grouped by what failed.

import { hostMonotonicMs, hostTimestamp } from '../../base/clock.ts';
import { formatNumber } from '../../base/text.ts';
import { applyKnown, policyOf } from '../../campaign/applied-known.ts';
import { DRAWN } from '../../campaign/drafts.ts';
import { LineCounts } from '../../coverage/code/line-counts.ts';
import { Coverage } from '../../coverage/coverage.ts';
import { runSearch, storeSeed } from '../../launch/search.ts';
import { commandLine, huntCommand } from '../../report/repeat-command.ts';
import { runDefaults } from '../../run/defaults.ts';
import { outcomeOfRun } from '../../run/judging/outcome.ts';
import type { CorpusFolder } from '../../search/corpus-folder.ts';
import { type Group, groupResults } from '../../search/groups.ts';
import { outcomeOfSearch, type Rerun } from '../../search/outcome.ts';
import type { SeedJob } from '../../search/seed-job.ts';
import type { Chosen } from '../../spec/choose-parts.ts';
import { settingArguments } from '../../spec/settings.ts';
import { nondeterminismOf } from '../../verdict/run-facts.ts';
import { saveCode } from '../coverage/code.ts';
import type { ExitCode } from '../exit-codes.ts';
import { type CommandReport, type ReportSettings, reportCommand } from '../gate/report-command.ts';
import { showWork } from '../long-work.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';
import { storeReport } from './report.ts';
import { storeCoverage } from './search-coverage.ts';
import { evidenceOf, type StoredSeed, searchReport } from './search-report.ts';

/** How many seeds of each group are stored as runs. */
const RUNS_STORED = 3;

const KEEPING = {
  doing: 'saving the results so far',
  left: 'the results were not saved',
};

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
  { codeCoverage, ...settings }: ReportSettings & { readonly codeCoverage?: boolean },
  { budgetMs, folder }: Hunt = { budgetMs: Number.POSITIVE_INFINITY, folder: null },
): Promise<ExitCode> {
  const { spec, roughness } = first;
  const { seeds = 1, out = runDefaults.out } = chosen.request;
  const policy = policyOf(settings.reporting);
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
  const { results, groups, stored, reruns, isInterrupted } = await interruptible(
    output,
    async (signal) => {
      const results = await runSearch(chosen, first, {
        folder,
        policy,
        budgetMs,
        coverage,
        code,
        signal,
        onResult({ verdict }) {
          done++;
          if (verdict !== 'valid') failed++;
        },
      }).finally(() => work.close());
      const groups = groupResults(results, policy);
      const kept = await storeFirsts(output, chosen, groups, first);
      return { results, groups, ...kept, isInterrupted: signal.aborted };
    },
    KEEPING,
  );
  const { system } = spec;
  const reached = storeCoverage(out, { system, startedAt, stored, coverage });
  if (code && reached.folder && done > 0) saveCode(output, reached.folder, system, code.files);
  const hasBailed =
    chosen.request.bail &&
    results.length < seeds &&
    groups.some(({ status }) => status !== 'known');
  const ending = isInterrupted ? 'interrupted' : hasBailed ? 'bail' : 'complete';
  const outcome = outcomeOfSearch(results, ending, reruns);
  const limits = [...(folder?.limits ?? []), ...outcome.limits];
  const gated = applyKnown({ ...outcome, limits }, settings.reporting);
  const wallMs = hostMonotonicMs() - began;
  const about = {
    first,
    chosen,
    wallMs,
    isInterrupted,
    folder,
    gated,
    coverageLines: reached.lines,
  };
  const found = { seeds: results, groups, stored, corpus: folder?.counts ?? null };
  const result: CommandReport = {
    command: first.isHunt ? 'hunt' : 'run',
    test: { ...spec, ...(first.open?.includes('workload') && { workload: DRAWN }) },
    gated,
    durationMs: Math.round(wallMs),
    evidenceOf: (cause) =>
      evidenceOf(cause, groups, stored, about) ?? {
        directory: null,
        repeat: searchCommand(chosen, first, budgetMs),
      },
    folder: reached.folder ?? out,
    document: { isInterrupted, roughness, spec, ...found, coverage: reached.overview, wallMs },
    terminal: () => searchReport(results, groups, stored, about),
  };
  return reportCommand(output, result, settings);
}

function searchCommand(
  { request }: Chosen,
  { spec, open = [], isHunt }: SeedJob,
  timeMs: number,
): string {
  if (isHunt) return `${huntCommand(spec, { timeMs, open }, request.config)} --seed ${spec.seed}`;
  return commandLine(['run', request.system, ...settingArguments({ ...request, seed: spec.seed })]);
}

/**
 * Runs the first seeds of each group again to store them. The report's first seed is stored last, so
 * that `latest` points to it.
 */
async function storeFirsts(
  output: Output,
  chosen: Chosen,
  groups: readonly Group[],
  first: SeedJob,
): Promise<{ readonly stored: readonly StoredSeed[]; readonly reruns: readonly Rerun[] }> {
  const reruns: Rerun[] = [];
  const stored: StoredSeed[] = [];
  const firsts = groups.flatMap((group) => group.results.slice(0, RUNS_STORED));
  for (const result of firsts.reverse()) {
    const { directory, results } = await storeSeed(chosen, first, result);
    storeReport(output, directory);
    reruns.push({ result, outcome: outcomeOfRun(results) });
    stored.unshift({
      seed: result.seed,
      directory: shownPath(directory),
      nondeterminism: nondeterminismOf(results),
    });
  }
  return { stored, reruns };
}

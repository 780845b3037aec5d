// What `ordeal coverage [RUNS…]` does: sums up what runs have reached, for each system.

import { InputError } from '../../base/errors.ts';
import { count } from '../../base/text.ts';
import { overviewsOf } from '../../coverage/overview.ts';
import { codeLines, codeOverviewOf } from '../../report/code-coverage.ts';
import { coverageLines } from '../../report/coverage.ts';
import { type Line, span } from '../../report/line.ts';
import type { CommandContext } from '../command.ts';
import { mergeCode, writeLcov } from '../coverage/code.ts';
import { collectCoverage } from '../coverage/collect.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';

export async function run(
  { output }: CommandContext,
  names: readonly string[],
  {
    out,
    lcov,
    json,
  }: { readonly lcov: string | null; readonly out: string; readonly json: boolean },
): Promise<ExitCode> {
  const { systems, code, silent, problems } = collectCoverage(out, names);
  const notes = [
    ...problems.map((problem) => `skipped: ${problem}`),
    ...(silent === 0 ? [] : [`${count(silent, 'run')} skipped: no coverage data`]),
  ];
  if (systems.size === 0) {
    const hint =
      'coverage is stored when a run is checked; runs of older Ordeal versions have none';
    throw new InputError({ message: notes[0] ?? 'no runs found', hint });
  }
  const overviews = overviewsOf(systems).map((overview) => {
    const merged = mergeCode(code.filter(({ system }) => system === overview.system));
    notes.push(...merged.notes.filter((note) => !notes.includes(note)));
    return { ...overview, code: codeOverviewOf(merged.files) };
  });
  for (const note of notes) output.progress([span('dim', 'note  '), ` ${note}`]);
  if (lcov !== null) writeLcov(lcov, code);
  if (json) output.json({ exitCode: exitCodes.valid, systems: overviews, notes });
  else {
    const blocks = overviews.map((each) => [
      ...coverageLines(each.system, each),
      ...(each.code === null ? [] : codeLines(each.code)),
    ]);
    output.result(blocks.flatMap((lines, place): Line[] => [...(place > 0 ? [[]] : []), ...lines]));
  }
  return exitCodes.valid;
}

// A sweep confirms a missing failover on a fresh cluster. It repeats the scenarios of the first run that
// lacks one. A second such run, of any scenario, makes the sweep `unknown`.

import type { Doubt, RunResults } from '../../results/run.ts';
import type { NamedRun } from './types.ts';

function isMissingFailover({ code }: Doubt): boolean {
  return code === 'no-failover';
}

export function lacksFailover({ verdict, doubts }: RunResults): boolean {
  return verdict === 'unknown' && doubts.some(isMissingFailover);
}

/** For the first such run, whose other reasons still count. */
export function withoutMissingFailover<Run extends NamedRun>(run: Run): Run {
  const doubts = run.results.doubts.filter((doubt) => !isMissingFailover(doubt));
  return { ...run, results: { ...run.results, doubts } };
}

/** For a later one. `first` is the name of the first. */
export function withRecurrence<Run extends NamedRun>(run: Run, first: string): Run {
  const doubts = run.results.doubts.map((doubt) =>
    isMissingFailover(doubt)
      ? {
          ...doubt,
          text: `a failover was missing in ${first}, and again on a fresh cluster: ${doubt.text}`,
        }
      : doubt,
  );
  return { ...run, results: { ...run.results, doubts } };
}

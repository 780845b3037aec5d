// One test from start to verdict. Whatever happens on the way, what was broken is healed, what was
// started is stopped, and what was recorded is kept.

import { EngineLostError } from '../base/errors.ts';
import { activeSecrets } from '../base/secrets/active.ts';
import { redactError, redactRecord } from '../base/secrets/redact-json.ts';
import type { RunWarning } from '../results/run.ts';
import { requireVariables } from '../system/variables.ts';
import type { RunDependencies } from './dependencies.ts';
import { updateResults, withWarnings } from './judging/warnings.ts';
import { lossOf } from './live/failures.ts';
import { placed } from './parts.ts';
import { secretsOf } from './secrets/known-secrets.ts';
import { withSecrets } from './secrets/redact-events.ts';
import { Scrubber } from './secrets/scrubber.ts';
import { concludeRun, concludeUnstartedRun } from './stages/conclude.ts';
import { recordFailedStart } from './stages/failed-start.ts';
import { performRun } from './stages/perform.ts';
import { type PreparedRun, prepareRun } from './stages/prepare.ts';
import { abandonAfterExit } from './stages/stuck-start.ts';
import { KeptData } from './stored/kept-data.ts';
import type { RunOutcome, RunSpec } from './types.ts';

/** Runs one test. Throws an `OrdealError` where no verdict can be given at all. */
export function runTest(spec: RunSpec, dependencies: RunDependencies): Promise<RunOutcome> {
  return withRedaction(spec, dependencies, async (redacting, scrubber) => {
    const { directory } = redacting;
    const data =
      dependencies.keepData && directory !== null ? new KeptData(directory, redacting) : null;
    try {
      const run = await prepareRun(spec, { ...redacting, saveData: data?.save });
      const outcome = await runStages(run, scrubber);
      const late: RunWarning[] = [];
      if (outcome.results.verdict === 'valid') data?.discard();
      else late.push(...(data?.keep() ?? []));
      scrubber?.finish();
      late.push(...(scrubber?.warnings ?? []));
      const results = withWarnings(outcome.results, redactRecord(redacting.secrets, late));
      return updateResults(outcome, results, redacting.observer);
    } catch (error) {
      data?.discard();
      throw error;
    }
  });
}

/** Keeps the run's secrets out of the files, events and errors of `work`. */
export async function withRedaction<T>(
  spec: RunSpec,
  dependencies: RunDependencies,
  work: (redacting: RunDependencies, scrubber: Scrubber | null) => Promise<T>,
): Promise<T> {
  requireVariables(dependencies.system.variables?.());
  const secrets = secretsOf(spec, dependencies);
  const redacting = withSecrets(placed(spec, dependencies), secrets);
  const { directory, observer } = redacting;
  const scrubber =
    directory === null
      ? null
      : new Scrubber(secrets, directory, (text) => observer.warning?.(text));
  activeSecrets.add(secrets);
  try {
    return await work(redacting, scrubber);
  } catch (error) {
    redactError(secrets, error);
    throw error;
  } finally {
    activeSecrets.delete(secrets);
    scrubber?.finish();
  }
}

async function runStages(run: PreparedRun, scrubber: Scrubber | null): Promise<RunOutcome> {
  try {
    const live = await performRun(run);
    scrubber?.scrubLogs();
    return await concludeRun(run, live);
  } catch (error) {
    if (error instanceof EngineLostError) run.doubts.push(lossOf(error));
    else if (!recordFailedStart(run, error)) throw abandonAfterExit(run, error);
    return await concludeUnstartedRun(run);
  }
}

// Writes the JSON files that describe a run. A run without a directory stores nothing.

import { messageOf } from '../../base/errors.ts';
import { ownerName } from '../../base/host/owner.ts';
import type { JsonObject } from '../../base/json.ts';
import { buildCommit } from '../../base/package-root.ts';
import { redactRecord } from '../../base/secrets/redact-json.ts';
import type { RunResults } from '../../results/run.ts';
import { warn } from '../judging/warnings.ts';
import { RUN_FORMAT, RunFile, type StoredTest, writeRunFile } from '../stored/stored-run.ts';
import type { PreparedRun } from './prepare.ts';

export function storeTest(run: PreparedRun, facts: JsonObject, startedAt: string): void {
  const { directory, version, system } = run.dependencies;
  if (directory === null) return;
  const { source, roles } = system;
  const test: StoredTest = {
    format: RUN_FORMAT,
    version,
    commit: buildCommit(),
    runId: run.runId,
    startedAt,
    owner: ownerName(),
    ...(source === undefined ? {} : { source }),
    roles,
    ...(run.spares.length === 0 ? {} : { spares: run.spares }),
    spec: run.spec,
    capabilities: run.capabilities,
    facts,
  };
  writeRunFile(directory, RunFile.test, test);
  run.stored = test;
}

export function storePlan({ dependencies, plan }: PreparedRun): void {
  const { directory } = dependencies;
  if (directory !== null) writeRunFile(directory, RunFile.plan, plan);
}

/** Only warns if the plan cannot be written, because the history may still show a violation. */
export function storeResolvedPlan(run: PreparedRun): void {
  const {
    stored,
    spec,
    dependencies: { directory },
  } = run;
  try {
    if (directory !== null && stored !== undefined && stored.spec !== spec)
      writeRunFile(directory, RunFile.test, { ...stored, spec });
    storePlan(run);
  } catch (error) {
    warn(run, { code: 'not-saved', text: `the resolved plan was not saved: ${messageOf(error)}` });
  }
}

/** An exploring run knows its plan only afterwards. */
export function storeExploredPlan(run: PreparedRun): void {
  const plan = run.points?.session.table?.plan;
  if (plan === undefined) return;
  run.plan = redactRecord(run.dependencies.secrets, { plan }).plan;
  storeResolvedPlan(run);
}

export function storeResults({ dependencies }: PreparedRun, results: RunResults): void {
  const { directory } = dependencies;
  if (directory !== null) writeRunFile(directory, RunFile.results, results);
}

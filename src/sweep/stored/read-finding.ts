// Resolves a stored run or sweep, and an optional id, to one finding and the run that shows it.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { hostMonotonicMs } from '../../base/clock.ts';
import { UsageError } from '../../base/errors.ts';
import { rejudgeRun } from '../../check/rejudge.ts';
import type { Registry } from '../../registry/registry.ts';
import { findingsOfRun } from '../../run/findings/findings.ts';
import { closestTo } from '../../run/findings/same-bug.ts';
import { shrunkFinding } from '../../run/findings/shrunk-finding.ts';
import {
  DEFAULT_CHECK_MEMORY_BYTES,
  DEFAULT_CHECK_TIME_MS,
} from '../../run/judging/run-checkers.ts';
import { partsOf } from '../../run/parts.ts';
import {
  findRun,
  isRun,
  RunFile,
  readStoredRun,
  type StoredRun,
} from '../../run/stored/stored-run.ts';
import type { RunSpec } from '../../run/types.ts';
import type { StoredFinding } from '../../search/trials/stored-finding.ts';
import { checkPlan, readPlanFile } from '../../spec/plan-file.ts';
import { type Finding, idOf } from '../../verdict/outcome.ts';
import type { SweepViolation } from '../types.ts';
import { findSweep } from './find-sweep.ts';
import { readSweep } from './stored-sweep.ts';

export interface FindingQuery {
  readonly out: string;
  /** A run as for `findRun`, or a sweep. */
  readonly name: string;
  /** An id or a signature. Default: the first finding, or the one that the run was shrunk for. */
  readonly id?: string | null;
  /** Loads the system of the run in this directory. */
  readonly registryOf: (directory: string) => Promise<Registry>;
}

/** Throws an `OrdealError` if there is no such finding, or its run cannot be repeated. */
export async function readStoredFinding(query: FindingQuery): Promise<StoredFinding> {
  const { name, id, registryOf } = query;
  const { directories, violations } = sourcesOf(query);
  const ids = new Set<string>();
  let registry: Registry | undefined;
  for (const directory of directories) {
    registry ??= await registryOf(directory);
    const run = await readDiagnosedRun(directory, name, registry);
    const findings = findingsOfRun(run.results);
    const listed = violations.filter((each) => each.directory === directory);
    const shrunk = shrunkFinding(directory, findings);
    const wanted = id ?? (listed[0] && idOf(listed[0].violation));
    const choices = shrunk ? [shrunk, ...findings] : findings;
    const named = wanted === undefined ? undefined : findingNamed(choices, wanted);
    const finding = id == null ? (named ?? choices[0]) : named;
    // The more exact id of a shrunk finding is not another finding.
    const counterpart = shrunk && closestTo(shrunk, findings, 'narrower');
    for (const each of findings) ids.add(idOf(shrunk && each === counterpart ? shrunk : each));
    if (finding === undefined) continue;
    const own = listed.find(({ violation }) => findingNamed([finding], idOf(violation)));
    const otherIds = [...new Set([...ids, ...violations.map(({ violation }) => idOf(violation))])];
    return {
      ...{ run, registry, finding, spec: repeatableSpec(run, registry) },
      otherIds: otherIds.filter((each) => !findingNamed([finding], each)),
      ...(own && { violation: own.violation }),
    };
  }
  throw new UsageError({
    message: `${name} has no finding${id == null ? '' : ` with the id ${JSON.stringify(id)}`}`,
    ...(ids.size > 0 && { hint: `valid values of --id: ${[...ids].join(', ')}` }),
  });
}

interface Sources {
  /** The runs that may have the finding, the most likely first. */
  readonly directories: readonly string[];
  readonly violations: readonly { violation: SweepViolation; directory: string }[];
}

function sourcesOf({ out, name, id }: FindingQuery): Sources {
  const sweep = findSweep(out, name);
  if (sweep === null) return { directories: [findRun(out, name)], violations: [] };
  const results = readSweep(sweep);
  if (results.verdict !== 'invalid') throw didNotFail(name, results.verdict);
  const violations = results.violations
    .toSorted((a, b) => Number(idOf(b) === id) - Number(idOf(a) === id))
    .map((violation) => ({ violation, directory: join(sweep, violation.run) }));
  const others = results.runs
    .filter(({ verdict }) => verdict === 'invalid')
    .sort((a, b) => a.faults - b.faults)
    .map(({ directory }) => join(sweep, directory))
    .filter(isRun);
  const listed = violations.map(({ directory }) => directory);
  return { directories: [...new Set([...listed, ...others])], violations };
}

function findingNamed(findings: readonly Finding[], id: string): Finding | undefined {
  return (
    findings.find((finding) => idOf(finding) === id) ??
    findings.find(({ signature, signatures = [signature] }) => signatures.includes(id))
  );
}

function didNotFail(name: string, verdict: string | undefined): UsageError {
  return new UsageError({
    message: `${name} did not fail: ${verdict === undefined ? 'it has no verdict' : `its verdict is ${verdict}`}`,
    hint: 'choose a run whose verdict is invalid',
  });
}

/** Earlier releases stored no diagnoses. Their verdicts and files stay as they are. */
async function readDiagnosedRun(
  directory: string,
  name: string,
  registry: Registry,
): Promise<StoredFinding['run']> {
  const { test, results } = readStoredRun(directory, { strict: true });
  const { spec } = test;
  const { system } = partsOf(spec, registry);
  if (spec.plan !== null)
    checkPlan(`${join(directory, RunFile.test)}: /spec/plan`, spec.plan, { ...spec, system });
  if (results?.verdict !== 'invalid') throw didNotFail(name, results?.verdict);
  const checkers = { ...results.checkers };
  const isDiagnosed = findingsOfRun(results).some(({ id }) => id !== undefined);
  if (!isDiagnosed && existsSync(join(directory, RunFile.history))) {
    const budget = {
      timeMsMax: DEFAULT_CHECK_TIME_MS,
      memoryBytesMax: DEFAULT_CHECK_MEMORY_BYTES,
      now: hostMonotonicMs,
    };
    const again = await rejudgeRun(directory, registry, budget, { warn: () => undefined });
    for (const [checker, result] of Object.entries(again.results.checkers)) {
      const stored = checkers[checker];
      if (stored?.verdict === 'invalid' && result.verdict === 'invalid' && result.diagnoses)
        checkers[checker] = { ...result, anomalies: stored.anomalies };
    }
  }
  return { directory, test, results: { ...results, checkers } };
}

function repeatableSpec({ directory, test: { spec } }: StoredRun, registry: Registry): RunSpec {
  if (spec.runtime === 'sim') return spec;
  const { system } = partsOf(spec, registry);
  return { ...spec, plan: readPlanFile(join(directory, RunFile.plan), { ...spec, system }) };
}

// The implementation of `run()`.

import { join } from 'node:path';
import { UsageError } from '../base/errors.ts';
import type { JsonObject } from '../base/json.ts';
import { closest } from '../base/suggest.ts';
import { registryOf } from '../config/load-config.ts';
import { attemptSeeds } from '../launch/attempts.ts';
import { executeRun } from '../launch/execute.ts';
import { versionMismatch, versionOf } from '../launch/finding-version.ts';
import { reserveRun } from '../launch/preparing.ts';
import { searchForWorst } from '../launch/search.ts';
import { nodeKindOf } from '../registry/node-kind.ts';
import { registryFor } from '../registry/open.ts';
import type { RunOutcome } from '../run/types.ts';
import { chooseRuntime } from '../runtime/choose-runtime.ts';
import { type Chosen, chooseParts } from '../spec/choose-parts.ts';
import { checkedSettings, settingNames } from '../spec/settings.ts';
import { gateOf } from '../verdict/status.ts';
import type { RunReport, RunRequest } from './run-request.ts';

export async function runRequest(request: RunRequest, signal: AbortSignal): Promise<RunReport> {
  const chosen = await resolveRequest(request);
  const { runtime } = await chooseRuntime(
    chosen.request.runtime ?? 'auto',
    [nodeKindOf(chosen.system, chosen)],
    { mayAttach: true, progress: () => undefined, warn },
  );
  const prepared = await reserveRun(chosen, runtime);
  for (const note of prepared.planned.notes) warn(note);
  if (chosen.request.seeds !== undefined) {
    const { results, worst, gated } = await searchForWorst(chosen, prepared.planned, signal);
    return {
      ...reportOf(worst),
      verdict: gateOf(gated.status),
      seeds: results.map(({ seed, verdict }) => ({ seed, verdict })),
    };
  }
  const outcome = await attemptSeeds(chosen, prepared, {
    execute: (planned, directory) => executeRun({ chosen, planned, runtime, directory, signal }),
  });
  const mismatch = versionMismatch(chosen.finding ?? {}, versionOf(outcome.results.nodes));
  if (mismatch !== null) warn(`${chosen.finding?.name}: ${mismatch}`);
  return reportOf(outcome);
}

/** Checks what a program passed to `run()`, and looks up its names. */
export async function resolveRequest(request: RunRequest): Promise<Chosen> {
  const system = request?.system;
  if (typeof system !== 'string' && (typeof system !== 'object' || system === null)) {
    const message = `system: expected a name or a definition, got ${String(system)}`;
    throw new UsageError({ message, hint: "for example: run({ system: 'etcd' })" });
  }
  warnOfUnknownFields(request);
  const settings = checkedSettings(request);
  const onUndeclaredOption = ({ message, hint }: UsageError): void => warn(message, hint);
  if (typeof system === 'string') {
    const registry = await registryFor([system], settings.config ?? null);
    return chooseParts({ ...settings, system }, registry, onUndeclaredOption);
  }
  if (settings.seeds !== undefined || settings.config !== undefined) {
    throw new UsageError({
      message: `${settings.seeds === undefined ? 'config' : 'seeds'} needs a system's name, not its definition`,
      hint: 'define the system in a config file, which worker threads can load, and pass its name',
    });
  }
  const file = { path: join(process.cwd(), 'this program'), text: '' };
  const registry = registryOf({ systems: [system] }, file);
  return chooseParts({ ...settings, system: system.name }, registry, onUndeclaredOption);
}

function warnOfUnknownFields(request: RunRequest): void {
  const known: readonly string[] = ['system', ...settingNames];
  for (const name of Object.keys(request).filter((each) => !known.includes(each))) {
    const near = closest(name, known);
    warn(`run() ignores the unknown field '${name}'`, near && `did you mean ${near}?`);
  }
}

/** For notes, and for unknown fields and undeclared options, which released versions accepted. */
export function warn(message: string, hint?: string | null): void {
  process.emitWarning(hint ? `${message}; ${hint}` : message, 'OrdealWarning');
}

function reportOf({ spec, results, directory }: RunOutcome): RunReport {
  return {
    verdict: results.verdict,
    seed: spec.seed,
    directory,
    results: results as unknown as JsonObject,
  };
}

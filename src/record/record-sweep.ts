// Prepares the sweep of a test command: records it, proves its routes and writes their config.

import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { hostMonotonicMs, hostTimestamp } from '../base/clock.ts';
import { InputError } from '../base/errors.ts';
import { count, sentenceList } from '../base/text.ts';
import { registryOf } from '../config/load-config.ts';
import { readYamlConfig, UNUSED_ACTIONS } from '../config/yaml/read-config.ts';
import { runDefaults } from '../run/defaults.ts';
import {
  afterTlsRefusal,
  NO_TLS_ATTEMPTS,
  type TlsAttempts,
} from '../run/points/calls/tls-gate.ts';
import { createRunDirectory, writeWholeFile } from '../run/stored/stored-run.ts';
import { type Chosen, chooseParts } from '../spec/choose-parts.ts';
import type { TestRequest } from '../spec/request.ts';
import { FAILED_REPLAYS, RECORDED_CONFIG } from '../sweep/recorded-files.ts';
import type { SkippedWrite, UntestedWrite } from '../sweep/types.ts';
import { secretVariables } from '../system/variables.ts';
import { draftRoutes } from './actions/index.ts';
import { type ProvenRoutes, proveRoutes, untestedWrite } from './prove-routes.ts';
import { recordCommand, unrecordedWrites } from './record-command.ts';
import { type BaseSystem, configText } from './recorded-config.ts';
import type { TestCommand } from './test-command.ts';
import { type WatchedLaunch, WatchedStack } from './watched-stack.ts';

export interface RecordingRequest extends WatchedLaunch {
  readonly command: TestCommand;
  readonly seed: number;
}

export interface RecordedSweep {
  /** Contains `RECORDED_CONFIG`. */
  readonly directory: string;
  readonly untested: readonly UntestedWrite[];
  readonly skipped: readonly SkippedWrite[];
}

interface FoundActions extends ProvenRoutes {
  readonly variables: readonly string[];
}

/** The system to start for a recording. Throws if the driver of its database is missing. */
export function chooseStack(base: BaseSystem, request: TestRequest): Chosen {
  const text = configText(base, UNUSED_ACTIONS);
  const file = { path: join(base.folder, RECORDED_CONFIG), text };
  return chooseParts({ ...request, system: base.name }, registryOf(readYamlConfig(file), file));
}

/** Leaves the recorded secrets in `process.env`, where the config finds them. */
export async function recordSweep(request: RecordingRequest): Promise<RecordedSweep> {
  const { base, chosen, seed, progress, warn } = request;
  const { actions, untested, skipped, failed, variables } = await findActions(request);
  request.signal.throwIfAborted();
  const proven = Object.keys(actions).length;
  for (const { text } of untested) warn(text);
  const unrepeatable = new InputError({
    message: 'no write of the command can be repeated on a fresh stack',
    hint: 'let the tests create their data through the API, or create it in setup (docs/applications/sweep-tests.md)',
  });
  if (proven === 0 && failed.length === 0) throw unrepeatable;
  const { out = runDefaults.out } = chosen.request;
  const directory = realpathSync(
    createRunDirectory(out, base.name, `sweep-${hostTimestamp()}`, seed),
  );
  if (failed.length > 0) {
    const path = join(directory, FAILED_REPLAYS);
    writeWholeFile(path, stringify(failed, { lineWidth: 0, aliasDuplicateObjects: false }));
    if (untested.length > 0) warn(`the steps and response of each failed replay are in ${path}`);
  }
  if (proven === 0) throw unrepeatable;
  const text = configText(base, actions, directory);
  writeWholeFile(join(directory, RECORDED_CONFIG), text);
  progress(`${proven} of ${count(proven + untested.length, 'write route')} can be repeated`);
  const needed = variables.filter((name) => text.includes(`\${${name}}`));
  if (needed.length > 0)
    warn(`recorded secrets are not stored; to resume or replay, set ${sentenceList(needed)}`);
  return { directory, untested, skipped };
}

/** Starts again whenever a database, or one of its clients, turns out to require TLS. */
async function findActions(
  request: RecordingRequest,
  attempts: TlsAttempts = NO_TLS_ATTEMPTS,
): Promise<FoundActions> {
  const stack = new WatchedStack(request, attempts);
  try {
    return await recordAndProve(request, stack);
  } catch (error) {
    if (stack.tlsServer === undefined || request.signal.aborted) throw error;
  } finally {
    await stack.discard();
  }
  const { tlsServer, wasDecrypting } = stack;
  request.warn(
    wasDecrypting
      ? `a connection to ${tlsServer} failed with Ordeal's certificate; recording again without TLS`
      : `${tlsServer} needs TLS, which hides its writes; recording again with TLS`,
  );
  return findActions(request, afterTlsRefusal(attempts, tlsServer, wasDecrypting));
}

async function recordAndProve(
  { base, chosen, command, progress }: RecordingRequest,
  stack: WatchedStack,
): Promise<FoundActions> {
  const startMs = hostMonotonicMs();
  const target = { ...(await stack.address()), wire: stack.wire };
  const port = base.port ?? base.targets.clientServices[0]?.ports[0];
  progress(`running ${command.words[0]} against ${stack.node}, port ${port}`);
  const recorded = await recordCommand(command, target, stack.signal);
  await stack.discard();
  const configured = secretVariables(chosen.system.variables?.()).map(({ value = '' }) => value);
  const recording = draftRoutes(recorded.exchanges, stack.wire.tables, configured);
  const { routes, calls, secrets } = recording;
  const untested = [...unrecordedWrites(recorded)];
  if (stack.opaqueDatabases.length > 0 && calls.some(({ isWrite }) => !isWrite)) {
    const reason = `the calls to ${stack.opaqueDatabases.join(', ')} cannot be decoded, so any read may write; make TLS optional`;
    untested.push(untestedWrite('reads', 'GET *', reason));
  }
  progress(`replaying ${count(routes.length, 'route')} from ${count(calls.length, 'request')}`);
  // The command may use half of the budget, and the search for actions half of the rest.
  const endMs = (startMs + hostMonotonicMs()) / 2 + command.timeoutMs;
  const remainingMs = (): number => endMs - hostMonotonicMs();
  const proven = await proveRoutes(recording, stack, { progress, remainingMs });
  return {
    ...proven,
    untested: [...proven.untested, ...untested],
    variables: Object.keys(secrets.values),
  };
}

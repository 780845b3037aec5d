// A stack is a run whose main phase is the user's test. It starts and stops as every run does.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hostTimestamp } from '../base/clock.ts';
import { InterruptedError, messageOf } from '../base/errors.ts';
import { ownerName } from '../base/host/owner.ts';
import { packageVersion } from '../base/package-root.ts';
import { randomSeed } from '../base/random.ts';
import { redactError } from '../base/secrets/redact-json.ts';
import { idleWorkload } from '../launch/idle-workload.ts';
import { nodeKindOf } from '../registry/node-kind.ts';
import type { LiveRun } from '../run/live/live-run.ts';
import { placed } from '../run/parts.ts';
import { secretsOf } from '../run/secrets/known-secrets.ts';
import { withSecrets } from '../run/secrets/redact-events.ts';
import { createController } from '../run/stages/create-controller.ts';
import { performRun } from '../run/stages/perform.ts';
import { type PreparedRun, prepareRun } from '../run/stages/prepare.ts';
import { awaitStart } from '../run/stages/readiness.ts';
import { createRunDirectory } from '../run/stored/stored-run.ts';
import type { RunObserver } from '../run/types.ts';
import { disturbsClocks } from '../runtime/clocks/wrong-clocks.ts';
import { startReaper } from '../runtime/lifecycle/reaper.ts';
import type { Runtime } from '../runtime/types.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import { makeSpec, settingNotes } from '../spec/make-spec.ts';
import type { DeclaredTarget } from '../system/system.ts';
import { requireVariables } from '../system/variables.ts';
import { createHandle, type StackParts } from './handle.ts';
import { preparationOf } from './preparation.ts';
import { Services } from './services.ts';
import { StackFaults, throwProblems } from './stack-faults.ts';
import type { Stack, StackSettings } from './types.ts';

const TEST_TARGET: DeclaredTarget = {
  name: 'test',
  kind: 'clients',
  summary: "the test's own connections",
};

export interface StackLaunch {
  readonly chosen: Chosen;
  readonly runtime: Runtime;
  readonly prepare: StackSettings['prepare'];
  readonly signal: AbortSignal;
  readonly warn: (text: string) => void;
}

export function openStack(launch: StackLaunch): Promise<Stack> {
  return new Promise((resolve, reject) => {
    const ended: Promise<void> = runStack(launch, (parts) => resolve(createHandle(parts, ended)));
    // After the start, `stop()` reports the failure instead.
    ended.catch(reject);
  });
}

/** Settles when everything has been removed. */
async function runStack(launch: StackLaunch, onReady: (parts: StackParts) => void): Promise<void> {
  const prepared = await prepareStack(launch);
  const { spec, runId, dependencies } = prepared;
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-stack-'));
  const dismissReaper = startReaper(
    // Namespaces are journalled by their owner.
    {
      run: runId,
      folder,
      runtime: spec.runtime,
      ...(spec.runtime === 'kubernetes' && { owner: ownerName() }),
    },
    launch.warn,
  );
  try {
    const directory = createRunDirectory(folder, spec.system, hostTimestamp(), spec.seed);
    await serve({ ...prepared, dependencies: { ...dependencies, directory } }, onReady);
  } catch (error) {
    if (dependencies.secrets) redactError(dependencies.secrets, error);
    throw error;
  } finally {
    rmSync(folder, { recursive: true, force: true });
    dismissReaper();
  }
}

async function prepareStack({
  chosen,
  runtime,
  prepare,
  signal,
  warn,
}: StackLaunch): Promise<PreparedRun> {
  const system = { ...chosen.system, targets: [...(chosen.system.targets ?? []), TEST_TARGET] };
  requireVariables(system.variables?.());
  const capabilities = await runtime.capabilities(nodeKindOf(system, chosen));
  const { spec } = makeSpec(chosen, { runtime: runtime.name, capabilities, seed: randomSeed() });
  for (const note of settingNotes(system, spec)) warn(note);
  const { plan, needs } = preparationOf(prepare, capabilities, { ...spec, system });
  const observer: RunObserver = {
    warning: warn,
    nodeExit: ({ node, reason }) => warn(`${node} exited: ${reason}`),
    faultInjected({ id, kind }, { note }) {
      if (note !== undefined) warn(`fault ${id} (${kind}): ${note}`);
    },
  };
  const dependencies = placed(spec, {
    ...{ runtime, system, needs, observer, signal },
    workload: idleWorkload(chosen),
    nemeses: [],
    directory: null,
    version: packageVersion(),
    readMetrics: false,
  });
  return prepareRun(
    { ...spec, plan, invariants: false },
    withSecrets(dependencies, secretsOf(spec, dependencies)),
  );
}

async function serve(run: PreparedRun, onReady: (parts: StackParts) => void): Promise<void> {
  let faults: StackFaults | undefined;
  let errors: readonly unknown[] = [];
  await performRun(run, async (_, live) => {
    if (!(await awaitStart(run, live))) return;
    const parts = await connect(run, live);
    const { work } = live.signals;
    if (work.aborted) return;
    faults = parts.faults;
    onReady(parts);
    await new Promise((resolve) => work.addEventListener('abort', resolve, { once: true }));
    errors = await faults.finish();
  });
  if (faults === undefined) {
    throwProblems(run.doubts.map(({ text }) => text));
    throw new InterruptedError({ message: 'interrupted while the stack was starting' });
  }
  throwProblems([...errors.map(messageOf), ...faults.unreported(run.doubts)]);
}

async function connect(run: PreparedRun, live: LiveRun): Promise<StackParts> {
  await live.cluster.disks?.checkpoint?.();
  const services = new Services(run, live);
  await services.open();
  const controller = createController(run, live, {
    target: TEST_TARGET.name,
    links: services.links,
  });
  if (run.dependencies.needs?.some(disturbsClocks)) await controller.readClocks();
  return {
    live,
    services,
    secrets: run.dependencies.secrets,
    faults: new StackFaults(run, live, controller, services),
  };
}

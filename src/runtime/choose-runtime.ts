// Which runtime a run gets, and why.

import { CapabilityError, HarnessError, InputError } from '../base/errors.ts';
import { subnetRange } from '../base/host/subnet-range.ts';
import { createAttachRuntime } from './attach/runtime.ts';
import { checkAttachment, Deployment } from './deployment/deployment.ts';
import { type Engine, findEngine } from './docker/engine/engine.ts';
import { openImage } from './docker/extract/open-image.ts';
import {
  describeBaseImage,
  ensureBaseImage,
  isBaseDownloaded,
} from './docker/images/base-image.ts';
import { ServerImages } from './docker/images/server-image.ts';
import { createDockerRuntime } from './docker/runtime.ts';
import { findCommand } from './host/host-tools.ts';
import type { NodeKind, ServerProcess } from './implementation.ts';
import { findPrivilege, prefixFor } from './process/privilege.ts';
import { createProcessRuntime } from './process/runtime.ts';
import { createSimRuntime } from './sim/sim-runtime.ts';
import type { Runtime, RuntimeName } from './types.ts';

export interface ChosenRuntime {
  readonly runtime: Runtime;
  /** Where the choice was Ordeal's, the reason in a sentence. */
  readonly why: string | null;
}

/** Whoever asks for a runtime. */
export interface Asker {
  /** Set by callers that perform one run at a time, and need no fresh cluster for it. */
  readonly mayAttach?: true;
  /** Told what takes long. */
  readonly progress: (text: string) => void;
  /** Receives the reason for a fallback to another runtime. Default: `progress`. */
  readonly warn?: (text: string) => void;
  /**
   * Goes on in a process that is started with these words, which may do what this one may not.
   * Absent where this very process has to do it: then it is refused where it is not allowed.
   */
  readonly continueInside?: (prefix: readonly string[]) => Promise<never>;
}

/**
 * For systems whose nodes are of these kinds. `auto` is docker if an engine answers, the nodes can
 * run there and their images are available; otherwise it is process. Throws a `HarnessError` if
 * the runtime that was requested by name is not available.
 */
export async function chooseRuntime(
  name: RuntimeName | 'auto',
  kinds: readonly NodeKind[],
  asker: Asker,
): Promise<ChosenRuntime> {
  for (const kind of kinds) checkAttachment(kind, name);
  const isDeployed = kinds.some((kind) => kind.kind === 'server' && kind.attachment !== undefined);
  if (name === 'auto' && isDeployed)
    return { runtime: createAttachRuntime('kubernetes'), why: 'the config deploys pods' };
  // Reports an invalid setting before any image is built.
  if (name !== 'sim' && !isDeployed) subnetRange();
  switch (name) {
    case 'kubernetes':
      return { runtime: createAttachRuntime(name), why: null };
    case 'attach':
      if (asker.mayAttach) return { runtime: createAttachRuntime(name), why: null };
      throw new CapabilityError({
        message: 'the attach runtime does not support this command, which needs fresh clusters',
        hint: 'use `ordeal run --runtime attach`; for pods, a deploy command gives fresh clusters (docs/clusters/kubernetes.md)',
      });
    case 'process':
      return await chooseProcess(kinds, asker, null);
    case 'sim':
      await prepareSimulation(kinds, asker.progress);
      return { runtime: createSimRuntime({ keepLogs: true, openImage }), why: null };
    case 'docker':
      return await chooseDocker(name, kinds, asker);
    case 'auto':
      return kinds.some(isLocalOnly)
        ? await chooseProcess(kinds, asker, 'its nodes are local programs')
        : await chooseDocker(name, kinds, asker);
  }
}

/** Builds the images from which servers are simulated, before any run or worker thread starts. */
export async function prepareSimulation(
  kinds: readonly NodeKind[],
  note: (text: string) => void,
): Promise<void> {
  const processes = kinds
    .flatMap((kind) => (kind.kind === 'server' ? new Deployment(kind, 'sim').all() : []))
    .flatMap((node) => node.processes);
  if (processes.length === 0) return;
  const { prepareAhead } = await import('./sim/os/drivers.ts');
  await prepareAhead(processes, openImage, note);
}

async function chooseProcess(
  kinds: readonly NodeKind[],
  { continueInside }: Asker,
  why: string | null,
): Promise<ChosenRuntime> {
  if (continueInside !== undefined) {
    const prefix = await prefixFor(kinds);
    if (prefix !== null) return await continueInside(prefix);
  }
  return { runtime: createProcessRuntime(), why };
}

async function chooseDocker(
  name: 'docker' | 'auto',
  kinds: readonly NodeKind[],
  asker: Asker,
): Promise<ChosenRuntime> {
  const search = await findEngine();
  if (search.found) {
    const { engine } = search;
    const missing = name === 'auto' ? await findMissingImage(engine, kinds, asker) : null;
    if (missing !== null) {
      const { warn = asker.progress } = asker;
      warn(`${missing.error.message}; using local processes instead of containers`);
      return await chooseProcess(kinds, asker, `${missing.image} could not be downloaded`);
    }
    const why =
      name === 'auto' ? `Docker ${engine.version} is available at ${engine.address}` : null;
    return { runtime: createDockerRuntime({ engine, progress: asker.progress }), why };
  }
  if (name === 'docker') throw new HarnessError({ message: search.reason, hint: search.remedy });
  if (!serverProcesses(kinds).every(hasCommand)) {
    const message = `this system’s images require Docker, but ${search.reason.replace(/^cannot/, 'Ordeal $&')}`;
    throw new CapabilityError({
      message,
      hint: search.remedy.replace(', or use --runtime process', ''),
    });
  }
  return await chooseProcess(kinds, asker, search.reason);
}

/** If local processes could run the nodes instead, downloads their images and reports a failure. */
async function findMissingImage(
  engine: Engine,
  kinds: readonly NodeKind[],
  { progress }: Asker,
): Promise<{ readonly image: string; readonly error: Error } | null> {
  const processes = serverProcesses(kinds);
  const replaceable = processes.filter(prefersInstalledCommand);
  const needsBase = isBaseDownloaded(engine);
  if ((!needsBase && replaceable.length === 0) || !(await canRunLocally(processes))) return null;
  try {
    if (needsBase) await ensureBaseImage(engine, describeBaseImage(engine), progress);
  } catch (error) {
    if (!(error instanceof HarnessError)) throw error;
    return { image: 'the base image', error };
  }
  try {
    const images = new ServerImages(engine, progress);
    for (const each of replaceable) await images.of(each);
    return null;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { image: 'the image of the nodes', error };
  }
}

/** If the image comes first, a misspelt tag must not end in a test of some other version. */
function prefersInstalledCommand({ sources: [first, second] }: ServerProcess): boolean {
  return first?.kind === 'command' && second?.kind === 'image' && findCommand(first.path) !== null;
}

/** Servers need a command of this machine for each process, and network namespaces. */
async function canRunLocally(processes: readonly ServerProcess[]): Promise<boolean> {
  if (processes.length === 0) return true;
  return processes.every(hasCommand) && (await findPrivilege()).kind !== 'none';
}

function serverProcesses(kinds: readonly NodeKind[]): readonly ServerProcess[] {
  return kinds.flatMap((kind) => {
    if (kind.kind !== 'server') return [];
    const deployment = new Deployment(kind, 'docker');
    return deployment.nodes.flatMap((id) => deployment.planned(id).processes);
  });
}

/** Whether some node can only be a process of this machine. */
function isLocalOnly(kind: NodeKind): boolean {
  if (kind.kind !== 'server') return kind.kind === 'speaker';
  return serverProcesses([kind]).some(({ sources }) =>
    sources.every((source) => source.kind === 'command'),
  );
}

function hasCommand({ sources }: ServerProcess): boolean {
  return sources.some(({ kind }) => kind === 'command' || kind === 'node');
}

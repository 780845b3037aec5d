// The faults that need Ordeal's file system under a server.

import { CapabilityError, HarnessError, messageOf, OrdealError } from '../../base/errors.ts';
import type { DoctorCheck } from '../host/doctor-check.ts';
import type { NodeKind } from '../implementation.ts';
import type { Capabilities, Capability, ClusterSpec, MountTrial, Runtime } from '../types.ts';
import { mountRefusal } from './fuse/refusals.ts';

export const STORAGE_ABILITIES = [
  'power-loss',
  'kill-at-sync',
  'disk-faults',
  'file-faults',
  'restore-files',
  'wipe-disks',
] as const;

export const FUSE: Capability = { available: true, mechanism: 'FUSE file system' };

export function needsFileSystem({ implementation, needs = [] }: ClusterSpec): boolean {
  return implementation.kind === 'server' && STORAGE_ABILITIES.some((one) => needs.includes(one));
}

export function storageCapabilities(
  capability: Capability,
): Pick<Capabilities, (typeof STORAGE_ABILITIES)[number]> {
  return Object.fromEntries(STORAGE_ABILITIES.map((ability) => [ability, capability]));
}

/**
 * A `CapabilityError` if the host has refused the mount. Any other failure, such as a timeout, is a
 * `HarnessError`: a sweep must not leave out storage faults because of it.
 */
export function cannotMount(
  error: unknown,
  remedy: string,
  refusalIn: (cause: unknown) => string | null = mountRefusal,
): CapabilityError | HarnessError {
  const cause = (error as Error).cause ?? error;
  const refusal = refusalIn(cause);
  if (refusal !== null) {
    const message = `cannot mount the file system for storage faults: ${refusal}`;
    return new CapabilityError({ message, hint: remedy });
  }
  return new HarnessError({
    message: `the file system for storage faults did not start: ${messageOf(cause).trim()}`,
    hint: 'try again; if it keeps failing, check the load of the machine, and run `ordeal doctor`',
    cause: error,
  });
}

/** Adds `tryMount`, which performs each trial once. `capabilities` reports a refusal from then on. */
export function withMountTrials(
  runtime: Runtime,
  perform: (trial: MountTrial) => Promise<void>,
): Runtime {
  const trials = new Map<MountTrial, Promise<void>>();
  let refusal: CapabilityError | null = null;
  return {
    ...runtime,
    capabilities: async (kind) => withRefusal(await runtime.capabilities(kind), refusal),
    tryMount(trial) {
      const result =
        trials.get(trial) ??
        perform(trial).catch((error: unknown) => {
          if (error instanceof CapabilityError) refusal = error;
          else trials.delete(trial);
          throw error;
        });
      trials.set(trial, result);
      return result;
    },
  };
}

/** A runtime's capabilities, without storage faults if the host refuses a trial power loss. */
export async function triedCapabilities(runtime: Runtime, kind: NodeKind): Promise<Capabilities> {
  const capabilities = await runtime.capabilities(kind);
  try {
    if (hasFileSystem(capabilities)) await runtime.tryMount?.('power-loss');
    return capabilities;
  } catch (error) {
    if (!(error instanceof CapabilityError)) throw error;
    return withRefusal(capabilities, error);
  }
}

function hasFileSystem(capabilities: Capabilities): boolean {
  return capabilities['file-faults']?.available === true;
}

function withRefusal(capabilities: Capabilities, refusal: CapabilityError | null): Capabilities {
  if (refusal === null || !hasFileSystem(capabilities)) return capabilities;
  const { message: reason, hint: remedy = '' } = refusal;
  return { ...capabilities, ...storageCapabilities({ available: false, reason, remedy }) };
}

/** The result of a trial power loss, for `ordeal doctor`. */
export async function checkMount(name: string, trial: Promise<void>): Promise<DoctorCheck> {
  try {
    await trial;
    return { name, state: 'ok', text: 'FUSE file system for power, disk and kill-at-sync' };
  } catch (error) {
    if (!(error instanceof OrdealError)) throw error;
    const state = error instanceof CapabilityError ? 'limited' : 'failed';
    return { name, state, text: error.message, remedy: error.hint ?? '' };
  }
}

// The faults that need Ordeal's file system under a server.

import { CapabilityError, messageOf } from '../../base/errors.ts';
import type { DoctorCheck } from '../host/doctor-check.ts';
import type { NodeKind } from '../implementation.ts';
import type { Capabilities, Capability, ClusterSpec, Runtime } from '../types.ts';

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

export function cannotMount(cause: unknown, remedy: string): CapabilityError {
  const reason = messageOf((cause as Error).cause ?? cause);
  const message = `cannot mount the file system for storage faults: ${reason}`;
  return new CapabilityError({ message, hint: remedy, cause });
}

/** A runtime's capabilities, without storage faults if a trial power loss fails. */
export async function triedCapabilities(runtime: Runtime, kind: NodeKind): Promise<Capabilities> {
  const capabilities = await runtime.capabilities(kind);
  if (capabilities['file-faults']?.available !== true || !runtime.tryMount) return capabilities;
  const check = await checkMount('', runtime.tryMount());
  if (check.state === 'ok') return capabilities;
  const { text: reason, remedy } = check;
  return { ...capabilities, ...storageCapabilities({ available: false, reason, remedy }) };
}

/** The result of a trial power loss, for `ordeal doctor`. */
export async function checkMount(name: string, trial: Promise<void>): Promise<DoctorCheck> {
  try {
    await trial;
    return { name, state: 'ok', text: 'FUSE file system for power, disk and kill-at-sync' };
  } catch (error) {
    if (!(error instanceof CapabilityError)) throw error;
    return { name, state: 'limited', text: error.message, remedy: error.hint ?? '' };
  }
}

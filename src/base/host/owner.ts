// Who made something that outlives a process: by what is written down here, another Ordeal can tell
// later whether that process still runs.

import { readFileSync, statSync } from 'node:fs';
import { hostname } from 'node:os';

export type OwnerState = 'alive' | 'dead' | 'unknown';

/** This process: `machine/pid/start/namespace`. */
export function ownerName(): string {
  return `${machine()}/${process.pid}/${startOf(process.pid) ?? ''}/${pidNamespace()}`;
}

/** Whether the process of that name still runs; `unknown` where that was another machine. */
export function stateOfOwner(name: string): OwnerState {
  const [where, pidText, start, namespace] = name.split('/');
  // A container may have its host's name, but cannot see the host's processes.
  if (namespace && namespace !== pidNamespace()) return 'unknown';
  const pid = Number(pidText);
  if (where !== machine() || !Number.isSafeInteger(pid) || pid <= 0) return 'unknown';
  try {
    process.kill(pid, 0);
  } catch (error) {
    // EPERM: it runs, as another user.
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return 'dead';
  }
  const current = startOf(pid);
  return current === null || !start || current === start ? 'alive' : 'dead';
}

function pidNamespace(): string {
  return String(statSync('/proc/self/ns/pid', { throwIfNoEntry: false })?.ino ?? '');
}

/** Host name and boot, since pids start anew with every boot. */
function machine(): string {
  const boot = readOrNull('/proc/sys/kernel/random/boot_id')?.trim() ?? '';
  return `${hostname()}#${boot}`.replaceAll('/', '_');
}

/**
 * When a process started, in clock ticks since boot (field 22 of /proc/pid/stat); null where that
 * cannot be told.
 */
function startOf(pid: number): string | null {
  const stat = readOrNull(`/proc/${pid}/stat`);
  // The second field is the name in parentheses, and a name may hold spaces and parentheses.
  return stat?.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? null;
}

function readOrNull(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}

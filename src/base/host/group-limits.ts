// The limits that the control groups of this process set for processor time and memory, in cgroup v1 and v2.

import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

export interface CpuQuota {
  readonly cores: number;
  /** The processor time that the limited group has used so far. */
  usedMs(): number;
}

/** Returns the text of a file, or an empty string if there is none. */
export type ReadFile = (path: string) => string;

/** The tightest quota of this process's group and its ancestors. Null if there is none. */
export function cpuQuota(read: ReadFile = readOrEmpty): CpuQuota | null {
  const accounts = groupsOf('cpuacct', read);
  const quotas = groupsOf('cpu', read).map((group, height): CpuQuota => {
    const [quota, period] = (
      read(join(group, 'cpu.max')) ||
      `${read(join(group, 'cpu.cfs_quota_us'))} ${read(join(group, 'cpu.cfs_period_us'))}`
    ).split(/\s+/);
    const account = accounts[height] ?? accounts.at(-1) ?? group;
    return {
      cores: Number(quota) / Number(period),
      usedMs: () =>
        fieldOf(read(join(group, 'cpu.stat')), 'usage_usec') / 1e3 ||
        Number(read(join(account, 'cpuacct.usage'))) / 1e6,
    };
  });
  // A group without a quota has `max` or -1.
  return quotas.filter(({ cores }) => cores > 0).sort((a, b) => a.cores - b.cores)[0] ?? null;
}

/** How much more memory this process's group and its ancestors allow. Infinite without a limit. */
export function freeGroupBytes(read: ReadFile = readOrEmpty): number {
  const free = groupsOf('memory', read).map((group) => {
    const textOf = (name: string): string => read(join(group, `memory.${name}`));
    const limits = ['max', 'high', 'limit_in_bytes'].map(
      (name) => Number(textOf(name)) || Infinity,
    );
    const stat = textOf('stat');
    // The kernel drops cached files, even recently used ones, before it enforces the limit. The field
    // `file` would include tmpfs, which it cannot drop.
    const cachedIn = (prefix: string): number =>
      fieldOf(stat, `${prefix}inactive_file`) + fieldOf(stat, `${prefix}active_file`);
    const cached = cachedIn('total_') || cachedIn('');
    const used = Number(textOf('current') || textOf('usage_in_bytes')) - cached;
    return Math.max(0, Math.min(...limits) - used);
  });
  return Math.min(...free);
}

/** The directories of this process's group and of its visible ancestors, the nearest first. */
function groupsOf(controller: string, read: ReadFile): readonly string[] {
  const lists = (names = ''): boolean => names.split(',').includes(controller);
  const memberships = read('/proc/self/cgroup')
    .split('\n')
    .map((line) => /^\d+:([^:]*):(.*)$/.exec(line) ?? []);
  const inV1 = memberships.find(([, names]) => lists(names));
  const path = (inV1 ?? memberships.find(([, names]) => names === ''))?.[2];
  const mount = read('/proc/self/mountinfo')
    .split('\n')
    .find((line) => {
      const [type, , options] = line.split(' - ')[1]?.split(' ') ?? [];
      return inV1 ? type === 'cgroup' && lists(options) : type === 'cgroup2';
    });
  const [root, top] = mount?.split(' ').slice(3) ?? [];
  if (path === undefined || root === undefined || top === undefined) return [];
  // A container may have its own group mounted, and still see that group's path on the host.
  const below = relative(root, path);
  const groups = [below.startsWith('..') ? top : join(top, below)];
  for (let group = groups[0] as string; group.length > top.length; group = dirname(group))
    groups.push(dirname(group));
  return groups;
}

function fieldOf(text: string, name: string): number {
  return Number(new RegExp(`^${name} (\\d+)$`, 'm').exec(text)?.[1] ?? 0);
}

export function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

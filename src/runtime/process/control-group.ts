// The control group of a local node, with cgroup v1 or v2.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Throttling } from '../abilities/pressure.ts';
import { type ControlGroup, CPU_PERIOD_MICROSECONDS } from '../host/with-pressure.ts';
import { runTool } from '../sandbox/run-tool.ts';

/** With cgroup v2, both are the same directory. */
export type GroupDirectories = Readonly<Record<'cpu' | 'memory', string>>;

const ENTER = 'echo $$ > "$0/cgroup.procs" && echo $$ > "$1/cgroup.procs" && shift && exec "$@"';
/** Less than any node uses, so that the kernel kills the node instead. */
const ALLOCATE = ['dd', 'if=/dev/zero', 'of=/dev/null', 'bs=1M', 'count=1'];

export class LocalGroup implements ControlGroup {
  /** Words before a command that start it in the group. */
  readonly enter: readonly string[];
  readonly #directories: GroupDirectories;
  readonly #isUnified: boolean;

  constructor(directories: GroupDirectories) {
    this.#directories = directories;
    this.#isUnified = existsSync(this.#path('memory.max'));
    this.enter = ['/bin/sh', '-c', ENTER, directories.cpu, directories.memory];
    // With swap, a node would slow down instead of being killed.
    const swap = this.#path(this.#isUnified ? 'memory.swap.max' : 'memory.swappiness');
    if (existsSync(swap)) writeFileSync(swap, '0');
  }

  setCpuQuota(quota: number | null): Promise<void> {
    return this.#isUnified
      ? writeFile(this.#path('cpu.max'), `${quota ?? 'max'} ${CPU_PERIOD_MICROSECONDS}`)
      : writeFile(this.#path('cpu.cfs_quota_us'), String(quota ?? -1));
  }

  async limitMemory(bytes: number): Promise<number | null> {
    try {
      await this.#setMemory(String(bytes));
      return bytes;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EBUSY') return null;
      throw error;
    }
  }

  restoreMemory(): Promise<void> {
    return this.#setMemory(this.#isUnified ? 'max' : '-1');
  }

  async throttling(): Promise<Throttling> {
    const field = (name: string): number => this.#read('cpu.stat', `${name} `);
    return {
      periods: field('nr_periods'),
      throttledPeriods: field('nr_throttled'),
      throttledNs: this.#isUnified ? field('throttled_usec') * 1_000 : field('throttled_time'),
    };
  }

  async memoryBytes(): Promise<number> {
    return this.#read(this.#isUnified ? 'memory.current' : 'memory.usage_in_bytes', '');
  }

  async outOfMemoryKills(): Promise<number> {
    return this.#read(this.#isUnified ? 'memory.events' : 'memory.oom_control', 'oom_kill ');
  }

  async allocate(): Promise<void> {
    // The kernel may kill this process too.
    await Promise.allSettled([runTool([...this.enter, ...ALLOCATE])]);
  }

  #setMemory(value: string): Promise<void> {
    return writeFile(this.#path(this.#isUnified ? 'memory.max' : 'memory.limit_in_bytes'), value);
  }

  #read(file: string, prefix: string): number {
    return Number(
      new RegExp(`^${prefix}(\\d+)$`, 'm').exec(readFileSync(this.#path(file), 'utf8'))?.[1] ?? 0,
    );
  }

  #path(file: string): string {
    return join(this.#directories[file.startsWith('cpu') ? 'cpu' : 'memory'], file);
  }
}

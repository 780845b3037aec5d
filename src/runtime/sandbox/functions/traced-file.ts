// An executable or shared library: translates rules into its sites, and sites into its functions.

import { closeSync, openSync } from 'node:fs';
import type { FunctionHit, TraceRule } from '../../abilities/functions.ts';
import {
  type Program,
  type ProgramFunction,
  readProgram,
  UnsupportedProgram,
} from './symbols/program.ts';
import type { SiteHit } from './tracer-process.ts';

export interface FilePlan {
  /** The tracer's `sites` line. */
  readonly line: string;
  readonly functions: number;
  /** The names of the rule that this file has. */
  readonly found: readonly string[];
  /** The file offsets of the sites that are set again after a hold. */
  readonly repeating?: ReadonlySet<number>;
}

export class TracedFile {
  readonly id: number;
  readonly program: Program;
  /** The tracer's `file` line. */
  readonly declaration: string;
  /** Stays open, because the process through which the file was found may exit. */
  readonly #descriptor: number;
  /** By file offset, for the sites of all rules so far. */
  readonly #owners = new Map<number, ProgramFunction>();
  #observation: FilePlan | undefined;

  /** `fileId` is the device and inode, as in /proc/PID/maps. */
  constructor(id: number, path: string, fileId: string) {
    this.id = id;
    this.#descriptor = openSync(path, 'r');
    const stablePath = `/proc/${process.pid}/fd/${this.#descriptor}`;
    this.declaration = `file ${id} ${fileId} ${stablePath}`;
    try {
      this.program = readProgram(stablePath);
    } catch (error) {
      closeSync(this.#descriptor);
      throw error;
    }
  }

  plan(rule: TraceRule): FilePlan {
    if (rule.type === 'observe') {
      this.#observation ??= this.#planOf(
        new Map(this.program.functions.map((fn) => [fn, 0])),
        () => [0],
      );
      return this.#observation;
    }
    const delays = new Map<ProgramFunction, number>();
    const found: string[] = [];
    const repeating = new Set<number>();
    for (const { name, delayMs, repeat } of rule.functions) {
      const matches = this.program.find(name);
      if (matches.length > 0) found.push(name);
      for (const fn of matches) delays.set(fn, Math.max(Math.ceil(delayMs), delays.get(fn) ?? 0));
      for (const fn of repeat ? matches : [])
        for (const offset of this.program.sitesOf(fn)) repeating.add(fn.fileOffset + offset);
    }
    return { ...this.#planOf(delays, (fn) => this.program.sitesOf(fn)), found, repeating };
  }

  describe({ fileOffset, heldMs }: SiteHit): FunctionHit | undefined {
    const fn = this.#owners.get(fileOffset);
    if (fn === undefined) return undefined;
    return {
      name: fn.name,
      offset: fileOffset - fn.fileOffset,
      sites: this.#countSites(fn),
      heldMs,
    };
  }

  close(): void {
    this.program.close();
    closeSync(this.#descriptor);
  }

  #countSites(fn: ProgramFunction): number {
    try {
      return this.program.sitesOf(fn).length;
    } catch (error) {
      if (!(error instanceof UnsupportedProgram)) throw error;
      // The file was truncated after the hit, so only the entry is known.
      return 1;
    }
  }

  #planOf(
    delays: ReadonlyMap<ProgramFunction, number>,
    sitesOf: (fn: ProgramFunction) => readonly number[],
  ): FilePlan {
    const sites = new Map<number, string>();
    for (const [fn, delayMs] of delays) {
      for (const offset of sitesOf(fn)) {
        const fileOffset = fn.fileOffset + offset;
        this.#owners.set(fileOffset, fn);
        sites.set(fileOffset, `${fileOffset} ${delayMs}`);
      }
    }
    const line = `sites ${this.id} ${sites.size} ${[...sites.values()].join(' ')}`;
    return { line, functions: delays.size, found: [] };
  }
}

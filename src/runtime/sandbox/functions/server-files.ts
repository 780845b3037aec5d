// Finds the traceable files of a server process, and caches their symbols across restarts.

import { closeSync, openSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { messageOf } from '../../../base/errors.ts';
import { HEADER_BYTES } from '../clock/elf.ts';
import { findMappings, isEmulator, readMemory } from '../clock/mappings.ts';
import { LIMITS } from './problems.ts';
import {
  isManagedRuntime,
  isSystemLibrary,
  managedRuntimeOf,
  UnsupportedProgram,
} from './symbols/program.ts';
import { TracedFile } from './traced-file.ts';

export interface Inspection {
  readonly files: readonly TracedFile[];
  readonly limit?: string | undefined;
}

export class ServerFiles {
  /** By version of a file. A string is the reason why it cannot be traced. */
  readonly #versions = new Map<string, TracedFile | string>();
  /** By version of an executable. */
  readonly #isRuntime = new Map<string, boolean>();
  readonly #files: TracedFile[] = [];

  byId(id: number): TracedFile | undefined {
    return this.#files[id];
  }

  inspect(pid: number): Inspection {
    try {
      return this.#inspect(pid);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'ENOENT' || code === 'ESRCH') return { files: [] };
      if (code === 'EACCES' || code === 'EPERM') return { files: [], limit: LIMITS.forbidden };
      return { files: [], limit: `cannot read the server's program: ${messageOf(error)}` };
    }
  }

  close(): void {
    for (const file of this.#files.splice(0)) file.close();
    this.#versions.clear();
  }

  #inspect(pid: number): Inspection {
    const executable = readlinkSync(`/proc/${pid}/exe`);
    const maps = readFileSync(`/proc/${pid}/maps`, 'utf8');
    const code = findMappings(maps, ' r-xp ').filter(({ name }) => name.startsWith('/'));
    const runtime = managedRuntimeOf(
      code
        .filter(({ name, fileId }) => name !== executable || this.#runsRuntime(pid, name, fileId))
        .map(({ name }) => name),
    );
    if (runtime !== null) {
      const limit = `the server runs on ${runtime}, whose functions cannot be delayed; use a native build, if there is one`;
      return { files: [], limit };
    }
    if (isEmulated(pid, maps)) return { files: [], limit: LIMITS.architecture };
    const files = new Set<TracedFile>();
    let limit: string | undefined;
    for (const { name, fileId } of code) {
      const isExecutable = name === executable;
      if (!isExecutable && (isSystemLibrary(name) || name.endsWith(' (deleted)'))) continue;
      const file = this.#open(`/proc/${pid}/${isExecutable ? 'exe' : `root${name}`}`, fileId);
      if (typeof file !== 'string') files.add(file);
      // One limit is enough, and that of the executable matters most.
      else if (isExecutable || limit === undefined)
        limit = file.replace(/^\/proc\/\S+/, () => name);
    }
    return { files: [...files], limit };
  }

  #runsRuntime(pid: number, name: string, fileId: string): boolean {
    const path = `/proc/${pid}/exe`;
    const version = versionOf(path, fileId);
    const isRuntime = this.#isRuntime.get(version) ?? isManagedRuntime(path, name);
    this.#isRuntime.set(version, isRuntime);
    return isRuntime;
  }

  #open(path: string, fileId: string): TracedFile | string {
    const version = versionOf(path, fileId);
    const file = this.#versions.get(version) ?? this.#read(path, fileId);
    this.#versions.set(version, file);
    return file;
  }

  #read(path: string, fileId: string): TracedFile | string {
    try {
      const file = new TracedFile(this.#files.length, path, fileId);
      this.#files.push(file);
      return file.program.architecture === 'x86-64' ? file : LIMITS.architecture;
    } catch (error) {
      if (!(error instanceof UnsupportedProgram)) throw error;
      return error.message;
    }
  }
}

function versionOf(path: string, fileId: string): string {
  const { size, mtimeMs } = statSync(path);
  return `${fileId} ${size} ${mtimeMs}`;
}

function isEmulated(pid: number, maps: string): boolean {
  const [vdso] = findMappings(maps, ' [vdso]');
  if (vdso === undefined) return false;
  const memory = openSync(`/proc/${pid}/mem`, 'r');
  try {
    return isEmulator(memory, maps, readMemory(memory, vdso.start, HEADER_BYTES));
  } finally {
    closeSync(memory);
  }
}

// Selects the processes to trace: the server and its forks, but not a wrapper or a health check.

import { readlinkSync } from 'node:fs';
import { servingProcesses } from '../clock/serving-processes.ts';
import { statOf } from '../neighbours.ts';

export class ServerFinder {
  /** The paths of the executables that have served. */
  readonly #known = new Set<string>();
  /** The executable of each process that has served, or was forked by one that has. */
  readonly #confirmed = new Map<number, string>();
  #hasListened = false;
  #isDenied = false;

  /** Whether the last search lacked the permission to examine a process. */
  get isDenied(): boolean {
    return this.#isDenied;
  }

  /** Reading the sockets takes milliseconds. Without that, only known executables are found. */
  find(pids: readonly number[], readsSockets: boolean): readonly number[] {
    const executables = this.#executablesOf(pids);
    const confirmed = this.#confirmed;
    for (const [pid, path] of confirmed) if (executables.get(pid) !== path) confirmed.delete(pid);
    const others = [...executables].filter(([pid]) => !confirmed.has(pid));
    const serving = readsSockets && others.length > 0 ? this.#serving([...executables.keys()]) : [];
    for (const [pid, path] of others) {
      const isFork = this.#known.has(path) && confirmed.get(Number(statOf(pid)[1])) === path;
      if (!isFork && !serving.includes(pid)) continue;
      confirmed.set(pid, path);
      this.#known.add(path);
    }
    // While the server runs, another process with its executable is a client, like `consul members`.
    const running = new Set(confirmed.values());
    const starting = others.filter(([, path]) => this.#known.has(path) && !running.has(path));
    return [...confirmed.keys(), ...starting.map(([pid]) => pid)];
  }

  /** While a server that has listened is down, its health check may have the only socket. */
  #serving(pids: readonly number[]): readonly number[] {
    const listening = servingProcesses(pids, true);
    this.#hasListened ||= listening.length > 0;
    return this.#hasListened ? listening : servingProcesses(pids);
  }

  #executablesOf(pids: readonly number[]): ReadonlyMap<number, string> {
    const executables = new Map<number, string>();
    this.#isDenied = false;
    for (const pid of pids) {
      try {
        executables.set(pid, readlinkSync(`/proc/${pid}/exe`));
      } catch (error) {
        this.#isDenied ||= (error as NodeJS.ErrnoException).code === 'EACCES';
      }
    }
    return executables;
  }
}

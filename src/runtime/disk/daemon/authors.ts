// Records which program makes each change during the first start: see `FirstStart`.

import { readFileSync, readlinkSync } from 'node:fs';
import { neighboursIn, networkOf } from '../../sandbox/neighbours.ts';
import type { Handler, Handlers } from '../fuse/protocol.ts';
import type { IsServer } from '../model/first-start.ts';
import type { Author } from '../model/inodes.ts';
import { unlessGone } from './processes.ts';
import { changeOf } from './request-changes.ts';
import type { Volume } from './volume.ts';

/** An entry point script may keep running as the parent of the server. */
const SHELL = /\/((a|ba|da|k|z)?sh|busybox)$/;

export class Authors {
  #isRecording = true;

  /** Wraps the handlers of a mounted volume. */
  observe(volume: Volume, handlers: Handlers): Handlers {
    const wrap =
      (name: keyof Handlers, handler: Handler): Handler =>
      (request) => {
        const isRecorded = this.#isRecording && changeOf(name, request, volume) !== null;
        volume.tree.journal.author = isRecorded ? programOf(request.pid) : undefined;
        return handler(request);
      };
    return Object.fromEntries(
      Object.entries(handlers).map(([name, one]) => [name, wrap(name as keyof Handlers, one)]),
    );
  }

  /** Stops recording. The servers are the programs that now run beside these agents. */
  finish(agentPids: readonly number[]): IsServer {
    this.#isRecording = false;
    const processes = agentPids.flatMap((agentPid) => {
      const network = networkOf(agentPid);
      return network === null ? [] : neighboursIn(network, agentPid);
    });
    const servers = new Set<Author>(processes.flatMap(({ pid }) => programOf(pid) ?? []));
    return (author) => servers.has(author);
  }
}

/** The process of a thread, and its executable, which `exec` changes. Undefined for a shell. */
function programOf(threadId: number): string | undefined {
  return unlessGone(() => {
    const executable = readlinkSync(`/proc/${threadId}/exe`);
    if (SHELL.test(executable)) return undefined;
    const status = readFileSync(`/proc/${threadId}/status`, 'latin1');
    return `${/^Tgid:\s*(\d+)/m.exec(status)?.[1]} ${executable}`;
  }, undefined);
}

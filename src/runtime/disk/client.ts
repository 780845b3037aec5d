// The harness's end of the connection to the file system's process.

import { shortHash } from '../../base/short-hash.ts';
import { type AgentLine, Channel } from '../sandbox/channel.ts';
import { type DiskApi, type DiskNotice, VOLUMES_MAX } from './api.ts';

/** Reads from /dev/fuse block, and must not go through io_uring. Four threads remain for tracefs. */
export const DAEMON_ENVIRONMENT = {
  UV_THREADPOOL_SIZE: String(VOLUMES_MAX + 4),
  UV_USE_IO_URING: '0',
};

/** The label of a run's mounts, as `findmnt` shows it. */
export function mountLabel(runId: string): string {
  return `ordeal-${shortHash(runId)}`;
}

export class DiskClient extends Channel<DiskNotice> {
  constructor(line: AgentLine) {
    super(line, 'the file system for storage faults');
  }

  async call<Method extends keyof DiskApi>(
    method: Method,
    ...args: Parameters<DiskApi[Method]>
  ): Promise<Awaited<ReturnType<DiskApi[Method]>>> {
    return JSON.parse(await this.ask({ method, args }, `the request "${method}"`));
  }
}

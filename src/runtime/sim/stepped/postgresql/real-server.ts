// The real processes of one incarnation of PostgreSQL.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { createRealClock } from '../../../../base/clock.ts';
import { CapabilityError } from '../../../../base/errors.ts';
import type { ServerChild } from '../server-child.ts';
import type { ServerHome } from '../server-home.ts';
import { ControlSocket } from './control-socket.ts';
import { CONTROL_VARIABLE } from './frames.ts';
import type { Installation } from './installation.ts';
import { type Instant, Lockstep, type StepResult } from './lockstep.ts';
import type { Settings } from './settings.ts';

/** Real time. Exceeding it ends the run as `unknown`, and never changes a history. */
const STEP_MS_MAX = 60_000;
const SOCKET_PATH_BYTES_MAX = 107;

/** These keep the server inside its directory and its log inside the simulation. */
const FIXED = {
  listen_addresses: '',
  unix_socket_directories: '.',
  dynamic_shared_memory_type: 'mmap',
  logging_collector: 'off',
  log_destination: 'stderr',
  log_hostname: 'off',
};

export const dataDirectoryOf = (home: ServerHome): string => join(home.path, 'data');

export function controlPathOf(home: ServerHome): string {
  const path = join(home.path, 'control');
  if (Buffer.byteLength(path) <= SOCKET_PATH_BYTES_MAX) return path;
  throw new CapabilityError({
    message: `cannot simulate PostgreSQL: ${path} is too long for a Unix socket`,
    hint: 'set TMPDIR to a shorter path',
  });
}

export class RealServer {
  readonly lockstep = new Lockstep();
  readonly #clock = createRealClock();
  readonly #control: ControlSocket;
  readonly #child: ServerChild;

  /** The server does nothing before its first step. */
  constructor(home: ServerHome, { directory }: Installation, { parameters, port }: Settings) {
    const data = dataDirectoryOf(home);
    const socket = controlPathOf(home);
    // A killed server never gets another turn, so its lock is stale even before it has gone.
    rmSync(join(data, 'postmaster.pid'), { force: true });
    this.#control = new ControlSocket(socket);
    const args = Object.entries({ ...parameters, ...FIXED }).map(
      ([name, value]) => `--${name}=${value}`,
    );
    const env = { PGDATA: data, PGPORT: String(port), [CONTROL_VARIABLE]: socket };
    this.#child = home.spawn(join(directory, 'postgres'), args, { env });
    void this.#child.ended.then((reason) => {
      if (this.#control.hasConnected) return;
      this.#control.fail(
        new Error(`PostgreSQL did not start: ${reason} ${this.#child.takeOutput()}`),
      );
    });
  }

  /** Set after a step in which the server has exited. */
  get endReason(): string | null {
    return this.#child.endReason;
  }

  async step(instant: Instant): Promise<StepResult> {
    const watchdog = this.#clock.setTimer(STEP_MS_MAX, () => {
      const message = `PostgreSQL computed for ${STEP_MS_MAX / 1_000} s without waiting, probably in an endless query`;
      this.#control.fail(new Error(message));
    });
    try {
      const result = await this.lockstep.step(this.#control, instant);
      if (result.hasExited) {
        await this.#child.ended;
        result.log += this.#child.takeOutput();
      }
      return result;
    } finally {
      watchdog.cancel();
    }
  }

  kill(): void {
    void this.#child.kill();
    this.#control.close();
  }
}

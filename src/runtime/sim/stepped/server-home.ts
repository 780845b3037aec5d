// The place of a stepped server on this machine: a private temporary directory, an unprivileged
// account, a virtual wall clock and seeded entropy. The processes and the directory disappear with
// the thread that created them, however that thread ends.

import { spawn } from 'node:child_process';
import { chmodSync, chownSync, closeSync, mkdirSync, openSync, writeSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { assert, CapabilityError } from '../../../base/errors.ts';
import { isExecutable } from '../../host/find-binary.ts';
import { findAccount } from '../../process/account.ts';
import { type Marks, makeFolder } from '../../process/leftovers.ts';
import { installLibrary, type Preload } from './preload/library.ts';
import { ServerChild } from './server-child.ts';

export interface SpawnOptions {
  readonly env?: Readonly<Record<string, string>>;
  /** Default: the home's `path`. */
  readonly cwd?: string;
  /** Gives the process a socket to the simulator as descriptor 3. */
  readonly hasChannel?: boolean;
}

/** Waits for the end of stdin. A dying server may still create a file during the first attempt. */
const REMOVE_AT_END = 'read -r _; rm -rf -- "$1" || { sleep 1; rm -rf -- "$1"; }';

/** `name`, such as `Redis`, is for errors. */
export async function openServerHome(name: string, preload?: Preload): Promise<ServerHome> {
  if (process.platform !== 'linux') {
    const message = `${name} can be simulated only on Linux, not on ${process.platform}`;
    throw new CapabilityError({ message, hint: 'use --runtime docker' });
  }
  const home = new ServerHome();
  try {
    await home.prepare(name, preload);
    return home;
  } catch (error) {
    await home.close();
    throw error;
  }
}

export class ServerHome {
  readonly #marks: Marks = makeFolder('simulation');
  /** The directory for data and sockets. Only the server's account can enter it. */
  readonly path: string = join(this.#marks.ORDEAL_FOLDER, 'home');
  readonly #sharedPath = join(this.#marks.ORDEAL_FOLDER, 'shared');
  readonly #shared = openSync(this.#sharedPath, 'w', 0o600);
  readonly #remover = new ServerChild(
    spawn('/bin/sh', ['-c', REMOVE_AT_END, 'sh', this.#marks.ORDEAL_FOLDER], { detached: true }),
  );
  readonly #children = new Set<ServerChild>();
  /** Null: the account of this process. */
  #account: { readonly uid: number; readonly gid: number } | null = null;
  #library = '';
  #isClosed = false;

  async prepare(name: string, preload: Preload | undefined): Promise<void> {
    const folder = this.#marks.ORDEAL_FOLDER;
    chmodSync(folder, 0o711);
    mkdirSync(this.path, 0o700);
    this.setEntropy(0);
    if (process.getuid?.() === 0) await this.#leaveRoot(name);
    this.#library = await installLibrary(folder, preload);
    chmodSync(this.#library, 0o755);
    // The dynamic loader would only warn, and run the server in real time.
    if (isExecutable(this.#library)) return;
    throw new CapabilityError({
      message: `cannot simulate ${name}: ${dirname(folder)} is mounted noexec`,
      hint: 'set TMPDIR to another directory',
    });
  }

  /** Makes the server's account the owner of one file or directory. */
  own(path: string): void {
    if (this.#account !== null) chownSync(path, this.#account.uid, this.#account.gid);
  }

  /** The wall clock of all processes stands still at this time. */
  setWallMs(wallMs: number): void {
    this.#share(0, Math.max(0, Math.floor(wallMs * 1_000)));
  }

  /** Restarts the one random stream that all processes share. `seed` is an integer. */
  setEntropy(seed: number): void {
    this.#share(8, seed);
  }

  /** Starts a dynamically linked program, without the environment of this process. */
  spawn(program: string, args: readonly string[], options: SpawnOptions = {}): ServerChild {
    assert(!this.#isClosed, 'a server starts only in an open home');
    const env = {
      TZ: 'UTC',
      ...options.env,
      ...this.#marks,
      // With a folder, `ordeal clean` would end every process in the server's network namespace.
      ORDEAL_FOLDER: '',
      ORDEAL_PARENT: String(process.pid),
      ORDEAL_SHARED: this.#sharedPath,
      LD_PRELOAD: this.#library,
    };
    const cwd = options.cwd ?? this.path;
    const stdio = new Array<'pipe'>(options.hasChannel === true ? 4 : 3).fill('pipe');
    // Detached, so that Ctrl-C reaches only Ordeal.
    const child = new ServerChild(
      spawn(program, args, { env, cwd, stdio, detached: true, ...this.#account }),
    );
    this.#children.add(child);
    void child.ended.then(() => this.#children.delete(child));
    return child;
  }

  /** Kills all processes and removes the directory. */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    closeSync(this.#shared);
    await Promise.all([...this.#children].map((child) => child.kill()));
    try {
      await rm(this.#marks.ORDEAL_FOLDER, { recursive: true, force: true });
    } finally {
      await this.#remover.kill();
    }
  }

  async #leaveRoot(name: string): Promise<void> {
    const { uid, gid } = await findAccount(undefined);
    this.#account = { uid, gid };
    try {
      assert(uid !== 0, 'the user namespace has an account other than root');
      this.own(this.path);
      this.own(this.#sharedPath);
    } catch (cause) {
      throw new CapabilityError({
        message: `a simulated ${name} never runs as root, and no other user is available here`,
        hint: 'run Ordeal as an ordinary user',
        cause,
      });
    }
  }

  #share(position: number, value: number): void {
    if (!this.#isClosed) writeSync(this.#shared, BigInt64Array.of(BigInt(value)), 0, 8, position);
  }
}

// A connection to an engine through the user's `ssh`, as the `docker` command makes it. So keys,
// agents, jump hosts and known hosts work as they do there.

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { quoteWord } from '../../../base/shell-word.ts';
import type { SshAddress } from './engine-address.ts';

const OPTIONS = ['-T', '-o', 'ConnectTimeout=20', '-o', 'ServerAliveInterval=15'];
const PING = 'HEAD /_ping HTTP/1.1\r\nHost: docker\r\n\r\n';
const LOGIN_DEADLINE_MS = 60_000;

/** Resolves once the engine has answered. Rejects with the last words of `ssh`. */
export async function connectBySsh(address: SshAddress): Promise<Duplex> {
  const connection = new SshConnection(address);
  const signal = AbortSignal.timeout(LOGIN_DEADLINE_MS);
  connection.write(PING);
  try {
    for (let answer = ''; !answer.includes('\r\n\r\n'); answer += connection.read() ?? '') {
      await once(connection, 'readable', { signal });
    }
  } catch (error) {
    connection.destroy();
    throw error;
  }
  connection.isEstablished = true;
  return connection;
}

export function sshArguments({ user, host, port, path }: SshAddress): readonly string[] {
  // The remote shell splits the command again.
  const socket = path === null ? [] : [quoteWord(`--host=unix://${path}`)];
  return [
    ...OPTIONS,
    ...(user === null ? [] : ['-l', user]),
    ...(port === null ? [] : ['-p', String(port)]),
    ...['--', host, 'docker', ...socket, 'system', 'dial-stdio'],
  ];
}

/** Has the methods of a socket that Node's HTTP agent calls. */
class SshConnection extends Duplex {
  isEstablished = false;
  readonly #child: ChildProcessWithoutNullStreams;

  constructor(address: SshAddress) {
    super({ allowHalfOpen: false });
    // In its own session: Ctrl-C must not end the connections that the clean-up needs.
    const child = spawn('ssh', sshArguments(address), { detached: true });
    this.#child = child;
    let errors = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      errors = `${errors}${text}`.slice(-2_000);
    });
    child.stdout.on('data', (chunk: Buffer) => this.push(chunk) || child.stdout.pause());
    child.stdin.on('error', () => undefined);
    child.on('error', (error) => this.destroy(new Error(`ssh failed: ${error.message}`)));
    child.on('close', (code, signal) => {
      const reason =
        errors.trim().split('\n').at(-1) || `it exited with ${signal ?? `code ${code}`}`;
      if (code === 0 && this.isEstablished) this.push(null);
      else this.destroy(new Error(`ssh failed: ${reason}`));
    });
  }

  override _read(): void {
    this.#child.stdout.resume();
  }

  override _write(chunk: Buffer, _: BufferEncoding, done: () => void): void {
    // After a failed write, the exit of `ssh` gives the better reason.
    this.#child.stdin.write(chunk, () => done());
  }

  override _final(done: () => void): void {
    this.#child.stdin.end();
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#child.kill();
    for (const pipe of this.#pipes()) pipe.destroy();
    done(error);
  }

  ref(): void {
    for (const handle of [this.#child, ...this.#pipes()]) handle.ref();
  }

  unref(): void {
    for (const handle of [this.#child, ...this.#pipes()]) handle.unref();
  }

  setKeepAlive(): this {
    return this;
  }

  setTimeout(): this {
    return this;
  }

  #pipes(): readonly Socket[] {
    return this.#child.stdio.slice(0, 3) as Socket[];
  }
}

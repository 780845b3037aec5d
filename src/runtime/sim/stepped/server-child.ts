// One real process of a stepped server.

import type { ChildProcess } from 'node:child_process';

/** Older output is dropped if the driver does not take it. */
const OUTPUT_LENGTH_MAX = 65_536;

export class ServerChild {
  readonly process: ChildProcess;
  /** Resolves with `endReason` once the process and all that share its output have ended. */
  readonly ended: Promise<string>;
  /** For example `exit code 1`. Null while the process runs. */
  endReason: string | null = null;
  #output = '';

  constructor(child: ChildProcess) {
    this.process = child;
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => {
        this.#output = (this.#output + text).slice(-OUTPUT_LENGTH_MAX);
      });
    }
    // `ended` reports the death that breaks a pipe.
    for (const stream of child.stdio) stream?.on('error', () => undefined);
    this.ended = new Promise((resolve) => {
      const end = (reason: string): void => {
        this.endReason ??= reason;
        resolve(this.endReason);
      };
      child.on('error', (error) => end(error.message));
      child.on('close', (code, signal) => end(signal ? `signal ${signal}` : `exit code ${code}`));
    });
  }

  /** stdout and stderr since the last call. How much has arrived depends on the host's timing. */
  takeOutput(): string {
    const output = this.#output;
    this.#output = '';
    return output;
  }

  /** Its descendants die with it. */
  async kill(): Promise<void> {
    this.process.kill('SIGKILL');
    await this.ended;
  }
}

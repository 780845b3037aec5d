// Runs the small programs that change a network.

import { execFile } from 'node:child_process';
import { toolEnvironment } from '../host/host-tools.ts';

const DEADLINE_MS = 20_000;
const OUTPUT_BYTES_MAX = 4 * 1024 * 1024;
/** In the error of a tool that ran out of time or memory. */
export const KILLED = 'was killed before it finished';

/** Runs a tool somewhere, as `runTool` does it here. */
export type RunTool = (argv: readonly string[], stdin?: string) => Promise<string>;

/** Resolves to what it printed; rejects with what it complained of. */
export function runTool(argv: readonly string[], stdin = ''): Promise<string> {
  const options = { timeout: DEADLINE_MS, maxBuffer: OUTPUT_BYTES_MAX, env: toolEnvironment() };
  return new Promise((resolve, reject) => {
    const child = execFile(argv[0] ?? '', argv.slice(1), options, (error, stdout, stderr) => {
      if (error === null) resolve(stdout);
      else if (error.killed || error.signal === 'SIGKILL')
        reject(new Error(`${argv[0]} ${KILLED}`));
      else reject(new Error(`${stderr}${error.message}`));
    });
    // A tool that ends early leaves a broken pipe; its own complaint is the better message.
    child.stdin?.on('error', () => undefined);
    child.stdin?.end(stdin);
  });
}

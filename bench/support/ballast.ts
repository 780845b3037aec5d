// Makes the machine's memory scarce, by holding the rest in another process.

import { spawn } from 'node:child_process';
import { once } from 'node:events';

/** The kernel kills this process first if memory runs out. It also ends when its parent does. */
const BALLAST = `
  fs.writeFileSync('/proc/self/oom_score_adj', '1000');
  globalThis.held = [];
  while (os.freemem() > Number(process.argv[1])) held.push(Buffer.alloc(2 ** 26, 1));
  console.log('ready');
  process.stdin.resume();
`;

export async function withAvailableMemory<T>(bytes: number, work: () => Promise<T>): Promise<T> {
  const ballast = spawn(process.execPath, ['-e', BALLAST, String(bytes)], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exited = once(ballast, 'exit');
  const check = (): void => {
    if ((ballast.exitCode ?? ballast.signalCode) !== null)
      throw new Error('the ballast ended early, so the memory was not limited');
  };
  try {
    await Promise.race([once(ballast.stdout, 'data'), exited]);
    check();
    const result = await work();
    check();
    return result;
  } finally {
    ballast.kill();
    await exited;
  }
}

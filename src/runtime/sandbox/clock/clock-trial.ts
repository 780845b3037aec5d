// Tries the clock patch on a process of its own, because the kernel's version does not show its boot
// options or its security policy.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { patchProcess, refusalOf } from './clock-keeper.ts';
import { type WriteCode, writeCode } from './code-writes.ts';

export interface ClockObstacle {
  readonly reason: string;
  readonly remedy: string;
}

const SETTING = { offsetMs: 1_000, ratePpm: 1_000_000, sinceMs: 0 };
/** Runs until its stdin is closed. */
const TARGET = 'console.log(); process.stdin.resume()';

/** Null if clocks can be set here. Call it with the privileges of an agent, on Linux. */
export async function tryClockWrite(write: WriteCode = writeCode): Promise<ClockObstacle | null> {
  const target = spawn(process.execPath, ['-e', TARGET], {
    stdio: ['pipe', 'pipe', 'ignore'],
    env: { ...process.env, NODE_OPTIONS: '' },
  });
  const ended = once(target, 'exit');
  try {
    await Promise.race([
      once(target.stdout, 'data'),
      ended.then(() => Promise.reject(new Error('the process for a trial clock fault exited'))),
    ]);
    // An emulated Node.js is left unchanged, which says nothing about the servers.
    await patchProcess(Number(target.pid), SETTING, write);
    return null;
  } catch (error) {
    const { reason, remedy = 'remove the clock nemesis' } = refusalOf(error);
    return { reason: `cannot set the clocks of servers: ${reason}`, remedy };
  } finally {
    target.kill('SIGKILL');
    await ended;
  }
}

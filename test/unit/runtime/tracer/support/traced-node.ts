// A node that consists of the test programs in this folder, with its FunctionKeeper.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, vi } from 'vitest';
import type { FunctionHit } from '../../../../../src/runtime/abilities/functions.ts';
import { FunctionKeeper } from '../../../../../src/runtime/sandbox/functions/function-keeper.ts';

export const until = (condition: () => boolean) =>
  vi.waitUntil(condition, { timeout: 20_000, interval: 5 });

export const tracerOf = (pid: number): number =>
  Number(/TracerPid:\t(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1]);

export function tracedNode(tracer: string) {
  const pids = new Set<number>();
  const hits: FunctionHit[] = [];
  const keeper = new FunctionKeeper({
    processes: () => [...pids],
    tracer,
    onHits: (batch) => hits.push(...batch),
  });
  onTestFinished(() => keeper.close());

  async function start(program: string, ...commands: string[]) {
    const child = spawn(program, { stdio: ['pipe', 'pipe', 'inherit'] });
    const pid = child.pid as number;
    pids.add(pid);
    const exit = once(child, 'exit').finally(() => pids.delete(pid));
    onTestFinished(() => void child.kill('SIGKILL'));
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
    const send = async (command: string): Promise<void> => {
      child.stdin.write(`${command}\n`);
      expect((await lines.next()).value ?? (await exit)).toBe('ok');
    };
    for (const command of commands) await send(command);
    return { pid, child, exit, send };
  }
  return { keeper, hits, pids, start };
}

// Starts a user's program on this machine, so that neither it nor its children outlive Ordeal.

import { type ChildProcess, type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { InputError, messageOf } from '../../base/errors.ts';
import { ownerName } from '../../base/host/owner.ts';

const running = new Set<ChildProcess>();

/** `noun` names it in the `InputError` with which this rejects if it cannot be started. */
export async function startProgram(
  noun: string,
  [program = '', ...args]: readonly string[],
  folder: string,
  env: Readonly<Record<string, string>> = {},
): Promise<ChildProcessWithoutNullStreams> {
  const child = spawn(program, args, {
    cwd: folder,
    // `ordeal clean` finds it by this variable if Ordeal is killed.
    env: { ...process.env, ...env, ORDEAL_OWNER: ownerName() },
    // In its own process group, it does not receive the Ctrl-C that is meant for the run.
    detached: true,
  });
  await once(child, 'spawn').catch((cause: unknown) => {
    const message = `the ${noun} ${program} cannot be started: ${messageOf(cause)}`;
    const hint = `the program is looked up in PATH, or relative to ${folder} if its name contains a slash`;
    throw new InputError({ message, hint, cause });
  });
  if (running.size === 0) process.on('exit', killAll);
  running.add(child);
  child.once('close', () => {
    running.delete(child);
    if (running.size === 0) process.off('exit', killAll);
  });
  return child;
}

export function killGroup({ pid }: ChildProcess): void {
  try {
    process.kill(-(pid as number), 'SIGKILL');
  } catch {
    // It has already ended.
  }
}

function killAll(): void {
  for (const child of running) killGroup(child);
}

// Runs the user's test command in its own process group.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createRealClock } from '../base/clock.ts';
import { formatDuration } from '../base/duration.ts';
import { InputError, messageOf } from '../base/errors.ts';
import { findCommand } from '../runtime/host/host-tools.ts';

export interface TestCommand {
  /** Messages name only the program, because an argument may be a password. */
  readonly words: readonly string[];
  /** The variables that get the address, besides the default ones. */
  readonly urlVariables: readonly string[];
  readonly timeoutMs: number;
}

const URL_VARIABLES = ['ORDEAL_URL', 'BASE_URL'];
/** The time for a test runner to close its browsers, which have their own process groups. */
const GRACE_MS = 3_000;

export function requireProgram({ words: [program = ''] }: TestCommand): void {
  if (findCommand(program) !== null) return;
  throw new InputError({
    message: `the command '${program.replace(/([\s=]).+/s, '$1…')}' was not found, or is not executable`,
    hint: "pass a program and its arguments, as in -- npm test; for a shell line, use -- sh -c '…'",
  });
}

/** Resolves to a description of the command's failure, or to null. */
export async function runTestCommand(
  { words: [program = '', ...args], urlVariables, timeoutMs }: TestCommand,
  url: string,
  signal: AbortSignal,
): Promise<string | null> {
  signal.throwIfAborted();
  const addresses = [...URL_VARIABLES, ...urlVariables].map((name) => [name, url]);
  const env = { ...process.env, ...Object.fromEntries(addresses) };
  const child = spawn(program, args, { env, stdio: ['ignore', 2, 2], detached: true });
  const clock = createRealClock();
  const kill = (): void => signalGroup(child.pid, 'SIGKILL');
  let wasStopped = false;
  const stop = (): void => {
    wasStopped = true;
    signalGroup(child.pid, 'SIGINT');
    timer.cancel();
    timer = clock.setTimer(GRACE_MS, kill);
  };
  let timer = clock.setTimer(timeoutMs, stop);
  signal.addEventListener('abort', stop);
  process.on('exit', kill);
  const failure = await once(child, 'exit').then(
    ([code, name]) =>
      code === 0 ? null : name === null ? `exited with code ${code}` : `was ended by ${name}`,
    (error) => `could not be started (${messageOf(error)})`,
  );
  timer.cancel();
  signal.removeEventListener('abort', stop);
  process.off('exit', kill);
  kill();
  signal.throwIfAborted();
  if (!wasStopped) return failure;
  throw new InputError({
    message: `the command '${program}' did not end within ${formatDuration(timeoutMs)}, half of the time limit`,
    hint: 'turn off its watch mode, run fewer tests, or raise --budget',
  });
}

function signalGroup(pid: number | undefined, signal: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(-pid, signal);
  } catch {
    // All of its processes have ended.
  }
}

// How signals reach a Node.js process, and their default actions.

import type { ProcessIdentity } from './types.ts';

const HARMLESS: ReadonlySet<string> = new Set([
  'SIGCHLD',
  'SIGCONT',
  'SIGPIPE',
  'SIGURG',
  'SIGUSR1',
  'SIGWINCH',
  'SIGXFSZ',
]);

const SHELL = /^(sh|ash|bash|dash)$/;

/** Process 1 of a container ignores each signal for which it has no handler. */
export function isFatalSignal(name: string, hasListener: boolean, pid: number): boolean {
  return pid !== 1 && (name === 'SIGKILL' || !(hasListener || HARMLESS.has(name)));
}

/**
 * The signal that the program gets when the engine sends one to process 1, or null. A shell forwards
 * none. If the signal ends the shell, the container ends, and the kernel kills the program.
 */
export function forwardedSignal(name: string, { parents }: ProcessIdentity): string | null {
  const shell = parents.find((parent) => SHELL.test(parent.name));
  if (shell === undefined || name === 'SIGKILL') return name;
  // A shell defers SIGINT until its child has ended.
  return isFatalSignal(name, name === 'SIGINT', shell.pid) ? 'SIGKILL' : null;
}

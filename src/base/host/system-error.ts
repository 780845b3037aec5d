// What the machine refused (a full disk, a right that is missing, too little memory), told apart
// from mistakes of ours: it is expected, and there is something that the user can do about it.

import { HarnessError, InputError, messageOf, OrdealError } from '../errors.ts';
import { placeInUserCode } from '../stack.ts';

const elsewhere = 'grant this user the required permission, or use another path';
const memory = 'out of memory: lower --jobs, or shorten the run';
const room = 'free some disk space; `ordeal runs --prune` removes stored runs';
const incomplete = 'the installation is incomplete: run npm ci, or reinstall the package';

/** By the code that Node.js gives the error, what to do about it. */
const remedies: Readonly<Record<string, string>> = {
  EACCES: elsewhere,
  EADDRINUSE: 'stop the process that uses the port, or choose another port',
  EAGAIN: 'a system resource limit was reached: check ulimit -a',
  EDQUOT: room,
  EIO: 'the disk reported an I/O error: check the system log',
  EISDIR: 'expected a file, found a directory',
  EMFILE: 'raise the limit on open files with ulimit -n',
  ENFILE: 'raise the limit on open files with ulimit -n',
  ENOENT: 'the file does not exist, or was removed: check the path',
  ENOMEM: memory,
  ENOSPC: room,
  ENOTDIR: 'a component of the path is not a directory: use another path',
  EPERM: elsewhere,
  EROFS: 'the file system is read-only: use another path',
  ERR_DLOPEN_FAILED: incomplete,
  ERR_MODULE_NOT_FOUND: incomplete,
  ERR_WORKER_INIT_FAILED: memory,
  ERR_WORKER_OUT_OF_MEMORY: memory,
};

/** An error that is expected, as it is or made of what the machine refused; null for a bug. */
export function expectedError(error: unknown): OrdealError | null {
  if (error instanceof OrdealError) return error;
  const { code, hint } = (error ?? {}) as { readonly code?: unknown; readonly hint?: unknown };
  // What a thread throws arrives without its class; an `OrdealError` still has its hint.
  const remedy = typeof hint === 'string' ? hint : remedies[String(code)];
  if (remedy === undefined) return errorInUserCode(error);
  return new HarnessError({ message: messageOf(error), hint: remedy, cause: error });
}

/** Such as an error in a timer or an unawaited promise that a config started. */
function errorInUserCode(error: unknown): InputError | null {
  const place = placeInUserCode(error);
  if (place === null) return null;
  const hint = 'your code threw this error, and nothing caught it';
  return new InputError({ message: `${place}: ${messageOf(error)}`, hint, cause: error });
}

/** What to do about a thread that crashed. */
export function hintOfCrash(cause: unknown): string {
  return expectedError(cause)?.hint ?? BUG_HINT;
}

export const BUG_HINT =
  'this is a bug in Ordeal: please report it, with these lines and the output of `ordeal doctor`';

/** A chain is longer than this only where it goes in a circle. */
const CAUSES_MAX = 10;

/** What led to an error, the nearest cause first. */
export function causesOf(error: unknown): readonly unknown[] {
  const causes: unknown[] = [];
  for (let at = causeOf(error); at !== undefined && causes.length < CAUSES_MAX; at = causeOf(at)) {
    causes.push(at);
  }
  return causes;
}

/** Of several errors at once, the first stands for all. */
function causeOf(error: unknown): unknown {
  if (!(error instanceof Error)) return undefined;
  if (error.cause !== undefined && error.cause !== null) return error.cause;
  return error instanceof AggregateError ? error.errors[0] : undefined;
}

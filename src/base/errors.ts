// The failures that a user can meet: a stable code, one line, a hint. Anything else that is thrown
// is a bug in Ordeal.

/** The constructor argument of `OrdealError`. */
export interface ErrorParts {
  /** One line: what failed, where (node, cell, file and line), why. */
  readonly message: string;
  /** What to do about it. */
  readonly hint?: string;
  readonly cause?: unknown;
}

/** An expected failure. */
export abstract class OrdealError extends Error {
  /** A short, stable identifier that appears in machine-readable output. */
  abstract readonly code: string;
  readonly hint: string | undefined;

  constructor(parts: ErrorParts) {
    super(parts.message, { cause: parts.cause });
    this.hint = parts.hint;
    this.name = new.target.name;
  }
}

/** The user asked for something that does not exist or cannot be: exit 254. */
export class UsageError extends OrdealError {
  override readonly code = 'usage';
}

/** An npm package is missing or too old. The hint is the command that installs it. */
export class PackageError extends UsageError {
  declare readonly hint: string;
}

/** An invalid input file, such as a history, a plan or a stored run. Exit code 254. */
export class InputError extends OrdealError {
  override readonly code = 'input';
}

/** A mistake in a function of a config, which waiting or another run cannot fix. */
export class HookError extends InputError {
  /** An error that ends a worker thread loses its class, but keeps its fields. */
  readonly isHookError = true;
}

/** A service exited during the first start of its cluster. Reports name it as any other bad input. */
export class StartExitError extends InputError {
  override name = 'InputError';
}

/** Several problems that were found together. The message has them all, in one line. */
export class InputErrorList extends InputError {
  readonly problems: readonly InputError[];

  constructor(problems: readonly InputError[], hint?: string) {
    const message = problems.map((problem) => problem.message).join('; ');
    super(hint === undefined ? { message } : { message, hint });
    this.problems = problems;
  }
}

/** The runtime cannot do what is asked: exit 254. */
export class CapabilityError extends OrdealError {
  override readonly code = 'capability';
}

/** The harness or what it stands on (engine, disk, processes) failed: exit 255. */
export class HarnessError extends OrdealError {
  override readonly code = 'harness';
}

/** The engine below the nodes is gone: what it ran may still be there. */
export class EngineLostError extends HarnessError {}

/** A simulated process cannot continue, for example because it is in an endless loop. */
export class StuckNodeError extends HarnessError {}

/** A node never became ready, or stopped by itself: exit 255 where no history came of it. */
export class NodeError extends OrdealError {
  override readonly code = 'node';
}

/** A start without faults was too slow or had an exit, and was abandoned so that another can replace it. */
export class StuckStartError extends NodeError {}

/** A node's disk refused a write: full, or failing. */
export class StorageError extends OrdealError {
  override readonly code = 'storage';
}

/** The user pressed Ctrl-C: exit 130. */
export class InterruptedError extends OrdealError {
  override readonly code = 'interrupted';
}

/**
 * Crashes loudly where an assumption of ours is broken; `sentence` says what should have been true.
 */
export function assert(condition: unknown, sentence: string): asserts condition {
  if (!condition) throw new Error(`assertion failed: ${sentence}`);
}

/** Makes a switch over a union exhaustive. */
export function unreachable(value: never): never {
  throw new Error(`unreachable: ${JSON.stringify(value)}`);
}

/** The remedy of an expected failure. */
export function hintOf(error: unknown): string | undefined {
  return error instanceof OrdealError ? error.hint : undefined;
}

/** The same failure as an `InputError` whose message starts with a file or a position. */
export function errorAt(place: string, cause: unknown): InputError {
  const hint = hintOf(cause);
  return new InputError({ message: `${place}: ${messageOf(cause)}`, ...(hint && { hint }), cause });
}

/** The one-line message of anything that was thrown. */
export function messageOf(error: unknown): string {
  const text = error instanceof Error ? error.message : String(error);
  return text.split('\n', 1)[0] ?? text;
}

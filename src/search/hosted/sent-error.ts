// Sends errors between threads. A structured clone would lose an error's class and its hint.

import {
  CapabilityError,
  type ErrorParts,
  HarnessError,
  HookError,
  InputError,
  InputErrorList,
  InterruptedError,
  NodeError,
  OrdealError,
  StorageError,
  UsageError,
} from '../../base/errors.ts';

export interface SentError {
  readonly name: string;
  readonly message: string;
  readonly stack?: string | undefined;
  /** The `code` of an `OrdealError`. */
  readonly code?: string;
  readonly hint?: string | undefined;
  readonly isHookError?: boolean;
  readonly problems?: readonly SentError[];
  readonly cause?: SentError;
}

const CLASSES: Readonly<Record<string, new (parts: ErrorParts) => OrdealError>> = {
  capability: CapabilityError,
  harness: HarnessError,
  input: InputError,
  interrupted: InterruptedError,
  node: NodeError,
  storage: StorageError,
  usage: UsageError,
};

/** A chain of causes may be a cycle. */
const CAUSES_MAX = 4;

export function encodeError(error: unknown, causes = CAUSES_MAX): SentError {
  if (!(error instanceof Error)) return { name: 'Error', message: String(error) };
  const { name, message, stack, cause } = error;
  return {
    name,
    message,
    stack,
    ...(error instanceof OrdealError && { code: error.code, hint: error.hint }),
    ...(error instanceof HookError && { isHookError: true }),
    ...(error instanceof InputErrorList && {
      problems: error.problems.map((each) => encodeError(each)),
    }),
    ...(cause !== undefined && causes > 0 && { cause: encodeError(cause, causes - 1) }),
  };
}

export function decodeError(sent: SentError): Error {
  return Object.assign(construct(sent), { name: sent.name, stack: sent.stack });
}

function construct({ message, code = '', hint, problems, ...sent }: SentError): Error {
  if (problems !== undefined)
    return new InputErrorList(problems.map(decodeError) as InputError[], hint);
  const cause = sent.cause && decodeError(sent.cause);
  const Class = sent.isHookError ? HookError : CLASSES[code];
  if (Class === undefined) return new Error(message, { cause });
  return new Class({ message, cause, ...(hint !== undefined && { hint }) });
}

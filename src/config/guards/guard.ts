// Calls the functions of a config. If one throws or returns the wrong shape, the error names its
// position in the config; otherwise it would surface later, somewhere inside Ordeal.

import { HookError, InputError, messageOf, OrdealError } from '../../base/errors.ts';
import { keysOf, problemIn, withDottedPath } from '../../schema/problem.ts';
import { awaitsLeader, isLeaderRole } from '../../system/roles.ts';
import { resultSchemas } from '../definition-schema.ts';
import { type FoundFile, firstPlaceIn, placeOfPath } from '../place-in.ts';

export type ResultShape = keyof typeof resultSchemas;

/** Its message already names the function and its position. */
export class WrongResultError extends HookError {}

export class Guard {
  readonly #file: FoundFile;
  readonly #path: readonly string[];

  /** `path` is the name of a system or workload, and the keys that lead to the function. */
  constructor(file: FoundFile, path: readonly string[]) {
    this.#file = file;
    this.#path = path;
  }

  at(...keys: readonly string[]): Guard {
    return new Guard(this.#file, [...this.#path, ...keys]);
  }

  /** Calls a function that must be synchronous. Throws an `InputError`. */
  call<T>(action: () => T, shape?: ResultShape): T {
    let result: T;
    try {
      result = action();
    } catch (error) {
      throw this.thrown(error);
    }
    if (result instanceof Promise) {
      // The error below is the one to report.
      result.catch(() => undefined);
      throw this.wrongResult('expected a value, got a promise', 'this function cannot be async');
    }
    return shape === undefined ? result : this.check(result, shape);
  }

  /** Throws an `InputError` if a result does not have this shape. */
  check<T>(result: T, shape: ResultShape): T {
    const problem = problemIn(result, resultSchemas[shape]);
    if (problem === null) return result;
    throw this.wrongResult(withDottedPath(problem), problem.hint);
  }

  /** Like `check`, for a hook that builds its result from the response of a server. */
  checkResponse<T>(result: T, shape: ResultShape): T {
    const problem = problemIn(result, resultSchemas[shape]);
    if (problem === null) return result;
    const value = keysOf(problem.path).reduce<unknown>((owner, key) => Object(owner)[key], result);
    const text = withDottedPath(problem);
    throw mayBeIncomplete(value, value === result)
      ? this.doubtfulResult(text, problem.hint)
      : this.wrongResult(text, problem.hint);
  }

  /** The error for an invalid result that a server may have caused. It does not end the run. */
  doubtfulResult(text: string, remedy?: string): InputError {
    const { message, hint } = this.wrongResult(text, remedy);
    return new InputError({ message, ...(hint && { hint }) });
  }

  /** A copy of a result as it will be stored. Throws an `InputError` if it cannot be. */
  json<T>(result: T): T {
    if (result === null) return result;
    try {
      return JSON.parse(JSON.stringify(result)) as T;
    } catch (error) {
      const [reason] = messageOf(error).split('\n');
      throw this.wrongResult(`expected JSON (${reason})`);
    }
  }

  /** The error to report for what the function threw. */
  thrown(error: unknown): OrdealError {
    if (error instanceof OrdealError) return error;
    const place = firstPlaceIn(this.#file.path, error) ?? placeOfPath(this.#file, this.#path);
    return new HookError({
      message: `${place}: ${this.#name} threw an error: ${messageOf(error)}`,
      hint: 'correct this function',
      cause: error,
    });
  }

  get #name(): string {
    const [owner, ...keys] = this.#path;
    return `${owner}: ${keys.join('.')}()`;
  }

  /** The error to report for a result that is not valid. */
  wrongResult(text: string, hint = 'correct what this function returns'): InputError {
    const place = placeOfPath(this.#file, this.#path);
    return new WrongResultError({
      message: `${place}: ${this.#name} returned an invalid result: ${text}`,
      hint,
    });
  }
}

/** Whether a server that is starting, or has no leader, can explain this invalid part of a result. */
function mayBeIncomplete(value: unknown, isWhole: boolean): boolean {
  if (!value || value === -1) return true;
  // A word such as 'starting' is a placeholder. A role, or a text with digits, is a real answer.
  if (typeof value === 'string')
    return !(/\d/.test(value) || isLeaderRole(value) || awaitsLeader(value));
  // A list of names may be empty, or have gaps and duplicates.
  if (Array.isArray(value)) return value.every((each) => !each || typeof each === 'string');
  if (typeof value !== 'object' || value.constructor?.name !== 'Object') return false;
  // A hook may pass on an error response, which lacks the expected fields.
  return isWhole || Object.keys(value).length === 0;
}

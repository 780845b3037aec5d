// Classifies the errors of MongoDB and of its driver.

import type { AccessProblem } from 'ordeal';

export const CODES = {
  unauthorized: 13,
  authenticationFailed: 18,
  namespaceNotFound: 26,
  namespaceExists: 48,
  writeConflict: 112,
  notWritablePrimary: 10_107,
  duplicateKey: 11_000,
} as const;

/** A `MongoWriteConcernError` can have the same code, but its write was applied and may survive. */
export function hasCode(error: unknown, code: number): boolean {
  return Object(error).name === 'MongoServerError' && Object(error).code === code;
}

/** A `catch` handler that rethrows all other errors. */
export function ignoring(code: number): (error: unknown) => undefined {
  return (error) => {
    if (!hasCode(error, code)) throw error;
  };
}

/** Whether a single write had no effect. A router's error does not show which of its requests failed. */
export function isRejected(error: unknown, isRouted = false): boolean {
  return (
    Object(error).name === 'MongoServerSelectionError' ||
    hasCode(error, CODES.duplicateKey) ||
    (!isRouted && hasCode(error, CODES.notWritablePrimary))
  );
}

export function accessProblem(error: unknown): AccessProblem | null {
  const text = String(Object(error).message);
  const isDenied = hasCode(error, CODES.unauthorized);
  if (hasCode(error, CODES.authenticationFailed) || (isDenied && /requires auth/.test(text))) {
    return {
      kind: 'login',
      message: `the server refused the login: ${text}`,
      hint: "set the client's user, password and authSource (docs/servers/mongodb.md)",
    };
  }
  if (!isDenied) return null;
  return {
    kind: 'login',
    // The server quotes the whole command, with its session and signature.
    message: `the user lacks a right: ${text.replace(/\{ (\w+):.*/s, '$1')}`,
    hint: 'grant it readWrite on the database ordeal, and in a sharded cluster also clusterManager',
  };
}

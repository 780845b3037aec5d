// Classifies the errors of S3 requests.

import type { AccessProblem } from 'ordeal';

/** Gives an error response a `code`. The SDK reports a proxy's error page as a parser error. */
export function rethrowWithCode(error: unknown): never {
  const { name, message, $fault, $metadata } = Object(error);
  const status: number = $metadata?.httpStatusCode ?? 0;
  if (status < 300) throw error;
  const isS3 = $fault !== undefined && /^(?!Unknown)[A-Z]/.test(name);
  const text = isS3 ? `HTTP ${status} ${name}: ${message}` : `HTTP ${status}`;
  throw Object.assign(new Error(text), { code: isS3 ? name : `http-${status}` });
}

export function hasCode(error: unknown, ...codes: readonly string[]): boolean {
  return codes.includes(Object(error).code);
}

export function accessProblem(error: unknown): AccessProblem | null {
  const problem = (cause: string, hint: string): AccessProblem => ({
    kind: 'login',
    message: `${cause}: ${Object(error).message}`,
    hint,
  });
  if (hasCode(error, 'InvalidAccessKeyId', 'SignatureDoesNotMatch'))
    return problem(
      'the server refused the login',
      "set the client's user to an access key, and its password to the secret key; a proxy must pass on the Host header",
    );
  if (hasCode(error, 'AuthorizationHeaderMalformed', 'InvalidRegion'))
    return problem('the server refused the signature', "set the client's region to the server's");
  if (hasCode(error, 'AccessDenied'))
    return problem(
      'the server refused access to the bucket',
      'set user and password to an account that may create, list, read and write it (docs/servers/s3.md)',
    );
  return null;
}

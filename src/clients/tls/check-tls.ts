// Validates the `tls` setting of a client in TypeScript, which no schema of a file covers.

import { problemIn, withDottedPath } from '../../schema/problem.ts';
import type { ClientProblem } from '../client-maker.ts';
import { tlsSchema } from './settings.ts';

const schema = { type: 'object', properties: { tls: tlsSchema } };

export function checkTls(tls: unknown): ClientProblem | null {
  const problem = tls === undefined ? null : problemIn({ tls }, schema);
  if (problem === null) return null;
  const { hint = "write it as tls: true, or tls: { ca: 'ca.crt' }" } = problem;
  // The value may be a key.
  return { field: 'tls', message: withDottedPath(problem).replace(/, got .*/s, ''), hint };
}

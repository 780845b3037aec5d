// Identifies and checks the versions of servers, in both runtimes.

import { InputError } from '../../base/errors.ts';
import { shortHash } from '../../base/short-hash.ts';
import type { Launch } from '../abilities/launches.ts';
import type { ServerNode } from '../implementation.ts';
import { identifyProgram } from '../sim/nodejs/program-hash.ts';

/**
 * `digests` are the image ids or binary hashes that were started. `reference` must describe the
 * node's first start in this version: arguments may also change with each restart, which is no
 * upgrade. Tags and paths are left out, because two of them may name the same program.
 */
export function fingerprintOf(digests: readonly string[], reference: ServerNode): string {
  const programs = digests.map((digest) => digest.replace('sha256:', '').slice(0, 12));
  const settings = reference.processes.map(({ sources, ...rest }) => ({
    ...rest,
    programs: sources.flatMap((source) => (source.kind === 'image' && source.program) || []),
  }));
  return `${programs.join('+')}/${shortHash(JSON.stringify(settings))}`;
}

/** The digest of a `nodeProgram`. Two versions may differ only in a module that they import. */
export function programDigest(file: string): string {
  return String(identifyProgram({ file })['sha256']);
}

/** Adds the version to the message of an `InputError`. */
export async function inVersion<T>({ version }: Launch, work: () => Promise<T> | T): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    if (!(cause instanceof InputError) || version === undefined) throw cause;
    const advice = cause.hint === undefined ? {} : { hint: cause.hint };
    throw new InputError({ message: `version ${version}: ${cause.message}`, ...advice, cause });
  }
}

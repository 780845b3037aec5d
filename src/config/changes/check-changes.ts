// The rules for `membership` and `versions` that a schema cannot express.

import { InputError } from '../../base/errors.ts';
import type { SystemDefinition } from '../definition.ts';
import { type FoundFile, placeOfPath } from '../place-in.ts';

/** `words` lead to the position in the file; the first is the system's field. */
export type Problem = (words: readonly string[], text: string, hint: string) => InputError;

/** Names become parts of file names, host names and printed commands. */
export const NAME = /^[A-Za-z0-9][\w.-]*$/;
export const NAME_HINT = 'use letters, digits, dots, hyphens and underscores';

export function problemsOf(file: FoundFile, system: string): Problem {
  return (words, text, hint) => {
    const place = placeOfPath(file, [system, ...words]);
    return new InputError({ message: `${place}: ${system}: ${words[0]}: ${text}`, hint });
  };
}

/** The definition must match its schema. Throws an `InputError` that names the line. */
export function checkChanges(file: FoundFile, system: SystemDefinition): void {
  const problem = problemsOf(file, system.name);
  for (const field of ['membership', 'versions'] as const) {
    if (system[field] === undefined || !('speaks' in system.node)) continue;
    throw problem([field], 'not supported for Maelstrom programs', 'remove this field');
  }
  checkMembership(system, problem);
  checkVersions(system, problem);
}

function checkMembership({ membership, node }: SystemDefinition, problem: Problem): void {
  if (membership === undefined) return;
  if ('compose' in node && membership.spares === undefined && membership.rejoin !== true) {
    throw problem(
      ['membership'],
      'spares is required with Compose',
      'list the services that may join, or set rejoin: true',
    );
  }
  if ('create' in node && membership.env !== undefined) {
    throw problem(
      ['membership', 'env'],
      'env applies only to servers',
      'read env.joining in the program',
    );
  }
  for (const spare of membership.spares ?? []) {
    if (NAME.test(spare)) continue;
    throw problem(['membership', 'spares'], `'${spare}' is not a valid node name`, NAME_HINT);
  }
}

function checkVersions({ versions, node }: SystemDefinition, problem: Problem): void {
  if (versions === undefined) return;
  if (versions.length < 2) {
    const hint = 'list the version that nodes start in, then the version to upgrade to';
    throw problem(['versions'], `expected at least 2 versions, got ${versions.length}`, hint);
  }
  const seen = new Set<string>();
  for (const { name, run, compose, services } of versions) {
    const at = ['versions', name];
    if (!NAME.test(name)) throw problem(at, `'${name}' is not a valid version name`, NAME_HINT);
    if (seen.has(name)) {
      throw problem(
        [...at, name],
        `two versions are named '${name}'`,
        'give each version a unique name',
      );
    }
    seen.add(name);
    if (run !== undefined && typeof node !== 'function') {
      const hint = 'compose' in node ? 'use compose instead' : 'read env.version in the program';
      throw problem([...at, 'run'], 'run applies only if node is a function', hint);
    }
    if (services !== undefined && (compose !== undefined || !('compose' in node))) {
      throw problem(
        [...at, 'services'],
        "services applies only to the system's own Compose files",
        'remove it',
      );
    }
    if (compose !== undefined && !('compose' in node)) {
      throw problem([...at, 'compose'], 'compose applies only to Compose services', 'remove it');
    }
  }
}

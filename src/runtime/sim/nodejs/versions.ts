// The versions of Node.js on which the simulation of programs is tested. Others must only pass the
// self-test.

import type { NodeKind } from '../../implementation.ts';

export const TESTED_MAJORS: readonly number[] = [26];

/** What to tell the user before nodes of this kind are simulated. */
export function versionNotes({ kind }: Pick<NodeKind, 'kind'>): readonly string[] {
  const version = process.versions.node;
  if (kind === 'program' || TESTED_MAJORS.includes(Number.parseInt(version, 10))) return [];
  return [
    `simulation is untested on Node.js ${version}, and runs if its self-test passes (tested: ${TESTED_MAJORS.join(', ')})`,
  ];
}

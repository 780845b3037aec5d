// Identifies the build of Ordeal that made a run. Only that build is guaranteed to reproduce a
// simulation byte for byte.

import { buildCommit, packageVersion } from './package-root.ts';

export interface Build {
  readonly version: string;
  /** Null if unknown. */
  readonly commit: string | null;
}

/** The fields of a `test.json`; runs from before 0.2.0 have no `commit`. */
interface MadeBy {
  readonly version: string;
  readonly commit?: string | null;
}

export function thisBuild(): Build {
  return { version: packageVersion(), commit: buildCommit() };
}

export function buildOf({ version, commit = null }: MadeBy): Build {
  return { version, commit };
}

/** The build that made a run, or null if its version and commit are those of this build. */
export function otherBuildOf(test: MadeBy): Build | null {
  const theirs = buildOf(test);
  const ours = thisBuild();
  return theirs.version === ours.version && theirs.commit === ours.commit ? null : theirs;
}

/** `0.2.0 (commit 1362ddd4a1b2)`, or only the version if the commit is unknown. */
export function buildText({ version, commit }: Build): string {
  if (commit === null) return version;
  return `${version} (commit ${commit.replace(/^([0-9a-f]{12})[0-9a-f]+/, '$1')})`;
}

// What the selection of tests reads from git. A shallow clone or an archive gives null.

import { execaSync } from 'execa';

function git(cwd: string, ...words: string[]): string | null {
  const { failed, stdout } = execaSync('git', words, { cwd, reject: false });
  return failed ? null : stdout;
}

export function resolveCommit(cwd: string, name: string): string | null {
  return git(cwd, 'rev-parse', '--verify', '--end-of-options', `${name}^{commit}`);
}

/** The files that differ from `base`, committed or not. A moved file counts in both places. */
export function changedFiles(cwd: string, base: string): string[] | null {
  const tracked = git(cwd, 'diff', '--name-only', '--no-renames', '-z', base, '--');
  if (tracked === null) return null;
  const untracked = git(cwd, 'ls-files', '--others', '--exclude-standard', '-z') ?? '';
  return `${tracked}${untracked}`.split('\0').filter(Boolean);
}

/** The commit of main that the local work started from. Without a remote, the first in its reflog. */
export function landedCommit(cwd: string): string | null {
  const shared = git(cwd, 'merge-base', 'HEAD', 'origin/main');
  return shared ?? (git(cwd, 'reflog', '--format=%H', 'main', '--')?.split('\n').at(-1) || null);
}

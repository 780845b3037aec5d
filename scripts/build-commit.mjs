// Finds the commit that a build is made from. Every stored run records it.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** The commit of the checkout at `root`, with `-dirty` if it has changes; null if unknown. */
export function commitOf(root) {
  // Without this check, a copy inside another project's repository would report that one's commit.
  if (!existsSync(join(root, '.git'))) return null;
  const words = ['describe', '--always', '--dirty', '--abbrev=40', '--exclude=*'];
  try {
    return execFileSync('git', words, { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim();
  } catch {
    // git is not installed, or the repository has no commit.
    return null;
  }
}

// Finds the commit that a build is made from. Every stored run records it.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The commit of the checkout or git archive at `root`; null if unknown. A checkout with changes
 * gets the suffix `-dirty`.
 */
export function commitOf(root) {
  // Without this check, a copy inside another project's repository would report that one's commit.
  return existsSync(join(root, '.git')) ? commitOfCheckout(root) : commitOfArchive(root);
}

function commitOfCheckout(root) {
  const words = ['describe', '--always', '--dirty', '--abbrev=40', '--exclude=*'];
  try {
    return execFileSync('git', words, { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim();
  } catch {
    // git is not installed, or the repository has no commit.
    return null;
  }
}

/** `git archive` fills in the file (see .gitattributes). A plain copy still has the placeholder. */
function commitOfArchive(root) {
  const text = readFileSync(join(root, 'scripts/archive-commit.txt'), 'utf8').trim();
  return /^[0-9a-f]{40,}$/.test(text) ? text : null;
}

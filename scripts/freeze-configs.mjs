// Writes test/fixtures/released/configs-COMMIT.tar.gz: a release's examples, and each complete config
// of its pages as pages/PAGE-NUMBER.yaml or .ts. Usage: node scripts/freeze-configs.mjs COMMIT

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const git = (...words) => execFileSync('git', words, { cwd: root, encoding: 'utf8' });
const commit = git('rev-parse', '--verify', process.argv[2] ?? '').slice(0, 7);
const name = `configs-${commit}`;
const parent = mkdtempSync(join(tmpdir(), 'ordeal-configs-'));

function write(path, text) {
  mkdirSync(dirname(join(parent, name, path)), { recursive: true });
  writeFileSync(join(parent, name, path), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
}

try {
  write('MADE-BY.txt', `node scripts/freeze-configs.mjs ${commit}\n`);
  for (const path of git('ls-tree', '-r', '--name-only', commit).split('\n')) {
    if (/^(README|docs\/(?!findings\/|systems\/).+)\.md$/.test(path)) {
      const blocks = git('show', `${commit}:${path}`).matchAll(/^```(yaml|ts)\n(.*?)^```$/gms);
      const configs = [...blocks].filter(([block]) => /^(systems:|export default)/m.test(block));
      for (const [index, [, language, text]] of configs.entries()) {
        write(`pages/${basename(path, '.md')}-${index + 1}.${language}`, text);
      }
    } else if (
      /^(examples\/(?!histories|github|gitlab|library|vitest)|clients\/python\/).*(?<!\.md)$/.test(
        path,
      )
    ) {
      write(path, git('show', `${commit}:${path}`));
    }
  }
  const archive = join(root, 'test/fixtures/released', `${name}.tar.gz`);
  execFileSync('tar', ['czf', archive, '-C', parent, name]);
} finally {
  rmSync(parent, { recursive: true, force: true });
}

import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { commitOf } from '../../scripts/build-commit.mjs';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

function sourceCopy() {
  const folder = temporaryFolder('build-commit');
  for (const path of ['.gitattributes', 'scripts/archive-commit.txt']) {
    cpSync(join(root, path), join(folder, path));
  }
  return folder;
}

function repository() {
  const folder = sourceCopy();
  const identity = ['-c', 'user.name=Test', '-c', 'user.email=test@example.invalid'];
  const git = (...words) => execFileSync('git', [...identity, ...words], { cwd: folder });
  git('init', '--quiet');
  git('add', '.');
  git('commit', '--quiet', '--no-gpg-sign', '--message', 'Test');
  return { folder, git, commit: git('rev-parse', 'HEAD').toString().trim() };
}

it('finds the commit of a checkout, and marks changes', () => {
  const { folder, commit } = repository();
  expect(commitOf(folder)).toBe(commit);
  appendFileSync(join(folder, '.gitattributes'), '\n');
  expect(commitOf(folder)).toBe(`${commit}-dirty`);
});

it('finds the commit of a git archive', () => {
  const { git, commit } = repository();
  const unpacked = temporaryFolder('archive');
  execFileSync('tar', ['-x', '-f', '-', '-C', unpacked], { input: git('archive', 'HEAD') });
  expect(commitOf(unpacked)).toBe(commit);
});

it('finds none in a plain copy of the sources', () => {
  expect(commitOf(sourceCopy())).toBeNull();
});

// The project's GitHub workflow, and those for users.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { yamlBlocksOf } from '../support/page-commands.ts';
import { isThere } from '../support/requirements.ts';

const FILES = ['.github/workflows/test.yml', 'examples/github/.github/workflows/ordeal.yml'];
const WORKFLOWS = [
  ...FILES.map((path) => [path, readFileSync(join(root, path), 'utf8')]),
  ['docs/clusters/ci.md', yamlBlocksOf('docs/clusters/ci.md')[0]],
  ['docs/clusters/kubernetes.md', yamlBlocksOf('docs/clusters/kubernetes.md')[1]],
];

it.runIf(isThere('actionlint', 'the workflows')).each(WORKFLOWS)(
  '%s passes actionlint',
  async (_path, input) => {
    const { exitCode, all } = await execa('actionlint', ['-'], { input, reject: false, all: true });
    expect(exitCode, all).toBe(0);
  },
);

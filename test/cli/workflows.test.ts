// The project's GitHub workflow, and the example for users.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { root } from '../support/imports.ts';
import { isThere } from '../support/requirements.ts';

const WORKFLOWS = ['.github/workflows/test.yml', 'examples/github/.github/workflows/ordeal.yml'];

it.runIf(isThere('actionlint', 'the workflows')).each(WORKFLOWS)(
  '%s passes actionlint',
  async (path) => {
    const input = readFileSync(join(root, path));
    const { exitCode, all } = await execa('actionlint', ['-'], { input, reject: false, all: true });
    expect(exitCode, all).toBe(0);
  },
);

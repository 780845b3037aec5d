import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findResumable } from '../../../src/sweep/stored/find-sweep.ts';
import { projectWith } from '../../support/project-files.ts';

it('resumes the newest sweep as latest, also after a later run', () => {
  const out = projectWith({
    'a/sweep-2026-02/sweep.json': '',
    'b/sweep-2026-01/sweep.json': '',
    'b/2026-03/test.json': '',
  });
  expect(findResumable(out, 'latest')).toBe(realpathSync(join(out, 'a/sweep-2026-02')));
  expect(findResumable(out, 'other')).toBeNull();
});

// The settings with which a sweep of an earlier version can be resumed.

import { expect, it } from 'vitest';
import { canonicalJson } from '../../../src/base/json.ts';
import { shortHash } from '../../../src/base/short-hash.ts';
import { requireSameSettings } from '../../../src/sweep/stored/resume.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('resumes the sweep of a store whose runs had no base time limit', () => {
  const older = { system: 'store', nodes: 3 };
  const results = { runs: [], resume: { fingerprint: shortHash(canonicalJson([older, ''])) } };
  const earlier = { directory: temporaryFolder('settings'), results };
  const resume = (spec) => () =>
    requireSameSettings({ chosen: { system: {}, request: {} } }, spec, earlier);
  const spec = { ...older, baseTimeLimitMs: 20_000 };
  expect(resume(spec)).not.toThrow();
  expect(resume({ ...spec, nodes: 5 })).toThrow('other settings');
});

it.each([
  ['configured', true],
  ['short', false],
])('resumes a sweep without failureDetectors with %s ones: %s', (failureDetectors, isSame) => {
  const older = { system: 'store', nodes: 3 };
  const results = { runs: [], resume: { fingerprint: shortHash(canonicalJson([older, ''])) } };
  const earlier = { directory: temporaryFolder('settings'), results };
  const request = { chosen: { system: {}, request: {} } };
  const resume = () => requireSameSettings(request, { ...older, failureDetectors }, earlier);
  if (isSame) expect(resume).not.toThrow();
  else expect(resume).toThrow('other settings');
});

// Whether connections were really aborted is read from the kernel's tables.

import { expect, it } from 'vitest';
import { abortConnections } from '../../../../src/runtime/sandbox/abort-connections.ts';

const row = (queued, port) => `0      ${queued}      10.0.0.3:${port}  10.0.0.2:7000   \n`;

it.each([
  ['none is left', '', null],
  ['the server has connected again', row(0, 40_001), null],
  ['the kernel ignored the request', row(12, 40_000), expect.stringContaining('INET_DIAG_DESTROY')],
])('reports the result if %s', async (_, after, expected) => {
  const outputs = [row(0, 40_000), '', after];
  expect(await abortConnections(async () => outputs.shift(), ['10.0.0.2'])).toEqual(expected);
});

it('reports a missing tool', async () => {
  const run = () => Promise.reject(new Error('spawn ss ENOENT'));
  expect(await abortConnections(run, ['10.0.0.2'])).toBe(
    '`ss` of iproute2 failed: spawn ss ENOENT',
  );
});

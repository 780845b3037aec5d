// Whether connections were really aborted is read from the kernel's tables.

import { expect, it } from 'vitest';
import {
  abortConnections,
  retransmittingTo,
} from '../../../../src/runtime/sandbox/abort-connections.ts';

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

it('finds the peers that await a retransmission', async () => {
  const table = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0200000A:9C40 0300000A:1B58 04 00000008:00000000 01:00000128 00000004     0        0 0 2
   1: 0200000A:9C41 0400000A:1B58 04 00000001:00000000 01:00000014 00000000     0        0 0 2`;
  const read = async (path) => (path.endsWith('6') ? Promise.reject(new Error('ENOENT')) : table);
  expect(await retransmittingTo({ read })).toEqual(['10.0.0.3']);
});

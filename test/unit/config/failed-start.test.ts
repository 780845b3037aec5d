// The messages about a server that keeps exiting at its start.

import { expect, it } from 'vitest';
import { plainProgress } from '../../../src/cli/run/plain-progress.ts';
import { explainStart } from '../../../src/config/explain-start.ts';

it.each([
  ['==> No private IPv4 address found', /198\.18\.0\.0\/15.*ORDEAL_SUBNET_RANGE.*ipv4_address/],
  ['unknown flag', /check its command/],
])('gives a remedy for %s', async (line, remedy) => {
  const { hint } = await explainStart(
    { definition: { name: 'store' }, folder: '/', shapeOf: () => ({ place: 'compose.yaml' }) },
    { statuses: new Map(), exits: [{ node: 'n1', reason: `exited with code 1: ${line}` }] },
  );
  expect(hint).toMatch(remedy);
});

it('prints a repeated exit once during the start, and every time afterwards', () => {
  const lines = [];
  const progress = plainProgress((line) => lines.push(line));
  const linesFor = (phase) => {
    progress.phase(phase, 'done');
    for (const node of ['n1', 'n2', 'n1']) progress.nodeExit({ node, reason: 'code 1' });
    return lines.splice(0).length;
  };
  expect([linesFor('start'), linesFor('main')]).toEqual([2, 3]);
});

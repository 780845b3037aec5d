// Every network fault, one after the other, on unmodified servers in the simulator.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { MessageEvent } from '../../src/runtime/observation/message-trace.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { ordeal } from './support/ordeal.ts';

const folder = temporaryFolder('cli');
const all = { select: 'all' };
const PACKET_EFFECTS = [
  { type: 'delay', delayMs: 50, jitterMs: 20 },
  { type: 'duplicate', percent: 50 },
  { type: 'reorder', percent: 50 },
  { type: 'bandwidth', bytesPerSecond: 5_000 },
  { type: 'stall' },
  { type: 'loss', percent: 30 },
  { type: 'reset', everyMs: 100 },
];
const EXCHANGE_EFFECTS = [
  { type: 'late-reply', delayMs: 100 },
  { type: 'reset' },
  { type: 'clean-close' },
  { type: 'idle-drop' },
  { type: 'outage' },
  { type: 'lost-reply' },
  { type: 'half-open', gone: 'caller' },
];
const plan = [
  ...PACKET_EFFECTS.map((effect) => ({
    kind: 'packet',
    targets: all,
    params: { direction: 'both', effect },
  })),
  ...EXCHANGE_EFFECTS.flatMap((effect) =>
    ['services', 'clients'].map((links) => ({
      kind: 'connection',
      params: { links, effect, percent: 100 },
    })),
  ),
  { kind: 'partition', params: { shape: 'bridge' } },
  { kind: 'loss', targets: all, params: { percent: 30 } },
  { kind: 'swizzle', targets: all },
].map((fault, index) => ({
  id: `f${index + 1}`,
  at: 1_000 * (index + 1),
  until: 1_000 * (index + 1) + 700,
  ...fault,
}));

it('every network fault on simulated servers leaves evidence', async () => {
  const { stdout, stderr, exitCode } = await ordeal([
    ...['run', '--config', 'examples/express-kv/ordeal.yaml', '--runtime', 'sim', '--seed', '1'],
    ...['--plan', JSON.stringify(plan), '--time-limit', `${plan.length + 1}s`, '--rate', '8'],
    ...['--liveness', 'none', '--messages', '--json', '--out', folder],
  ]);
  expect(exitCode, stderr).toBe(0);
  expect(JSON.parse(stdout).results.faults).toMatchObject(
    plan.map(() => ({ evidence: { effective: true } })),
  );
  const messages = readFileSync(join(folder, 'latest/messages.jsonl'), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line): MessageEvent => JSON.parse(line));
  expect(messages.map(({ reason, body }) => reason ?? body.type)).toEqual(
    expect.arrayContaining(['PUT /kv', '200', 'cut', 'loss']),
  );
}, 240_000);

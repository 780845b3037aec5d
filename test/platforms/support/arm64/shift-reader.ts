// Shifts the clock of a build of reader.c, and prints each reading with its expected range.
// Usage: shift-reader COMMAND…

import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { ClockKeeper } from '../../../../src/runtime/sandbox/clock/clock-keeper.ts';

const DAY_MS = 86_400_000;
const SKEWS = [
  { offsetMs: 0, rate: 1 },
  { offsetMs: DAY_MS + 250, rate: 1 },
  { offsetMs: -60_750, rate: 1 },
  { offsetMs: 0, rate: 5 },
  { offsetMs: 77, rate: 0.25 },
  { offsetMs: 0, rate: 1 },
];

const monotonicMs = (): number => Number(process.hrtime.bigint()) / 1e6;
const [program = '', ...words] = process.argv.slice(2);
const child = spawn(program, words);
const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
const keeper = new ClockKeeper(() => [Number(child.pid)]);
const sinceMs = Date.now() - DAY_MS;
const readings: object[] = [];
for (const { offsetMs, rate } of SKEWS) {
  const refusal = keeper.set({ offsetMs, ratePpm: rate * 1e6, sinceMs });
  const wall = (): number => sinceMs + (Date.now() - sinceMs) * rate + offsetMs;
  const before = { wall: wall(), monotonic: monotonicMs() };
  child.stdin.write('\n');
  const { fine, coarse, monotonic } = JSON.parse((await lines.next()).value);
  const most = wall() + rate + 1;
  readings.push(
    ...fine.map((value: number) => ({ refusal, value, least: before.wall - 1, most })),
    ...coarse.map((value: number) => ({ refusal, value, least: before.wall - 2_000, most })),
    { refusal, value: monotonic, least: before.monotonic, most: monotonicMs() },
  );
}
child.kill();
console.log(JSON.stringify(readings));

// A program that knows nothing of Ordeal has its clock set from outside, by whichever function it
// reads it.

import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { serverClock } from '../../src/runtime/deployment/server-capabilities.ts';
import { ClockKeeper } from '../../src/runtime/sandbox/clock/clock-keeper.ts';
import { writeCode, writeSeized } from '../../src/runtime/sandbox/clock/code-writes.ts';
import { isThere } from '../support/requirements.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** For each line that it is given: all its clocks, in milliseconds. */
const PROGRAM = `
import ctypes, json, sys, time
libc = ctypes.CDLL(None)
libc.time.restype = ctypes.c_long
for _ in sys.stdin:
    day, stored = (ctypes.c_long * 2)(), ctypes.c_long()
    libc.gettimeofday(day, None)
    libc.time(ctypes.byref(stored))
    print(json.dumps({
        "fine": [time.time() * 1e3, day[0] * 1e3 + day[1] / 1e3],
        "coarse": [libc.time(None) * 1e3, stored.value * 1e3, time.clock_gettime(5) * 1e3],
        "monotonic": time.monotonic() * 1e3,
    }), flush=True)
`;

const IS_SUPPORTED = process.platform === 'linux' && ['x64', 'arm64'].includes(process.arch);
const DAY_MS = 86_400_000;
const monotonicMs = (): number => Number(process.hrtime.bigint()) / 1e6;

function expectBetween(value: number, least: number, most: number): void {
  expect(value).toBeGreaterThanOrEqual(least);
  expect(value).toBeLessThanOrEqual(most);
}

/** The second is what Linux 7.1 and later require. It works on older kernels too. */
const WRITES = [
  ['the usual write', writeCode],
  ['a write as its tracer', writeSeized],
] as const;

it.for(WRITES)(
  'jumps, drifts and is right again by %s, while its monotonic clock goes on',
  async ([, write], { skip }) => {
    skip(!IS_SUPPORTED, 'this needs Linux on x86-64 or arm64');
    if (!isThere('python3', 'wrong clocks of servers')) return;
    const child = spawn('python3', ['-c', PROGRAM]);
    const pids = [Number(child.pid)];
    onTestFinished(() => {
      pids.pop();
      child.kill();
    });
    const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    const keeper = new ClockKeeper(() => pids, write);
    const sinceMs = Date.now() - DAY_MS;
    const [right, ahead, behind, fast, slow] = [
      [0, 1],
      [DAY_MS + 250, 1],
      [-60_750, 1],
      [0, 5],
      [77, 0.25],
    ] as const;
    for (const [offsetMs, rate] of [right, ahead, behind, fast, slow, right]) {
      expect(await keeper.set({ offsetMs, ratePpm: rate * 1e6, sinceMs })).toBeNull();
      const wall = (): number => sinceMs + (Date.now() - sinceMs) * rate + offsetMs;
      const before = { wall: wall(), monotonic: monotonicMs() };
      child.stdin.write('\n');
      const { fine, coarse, monotonic } = JSON.parse((await lines.next()).value);
      for (const time of fine) expectBetween(time, before.wall - 1, wall() + rate + 1);
      for (const time of coarse) expectBetween(time, before.wall - 2_000, wall() + rate + 1);
      expectBetween(monotonic, before.monotonic, monotonicMs());
    }
  },
);

/** Evaluates each line. `raw` bypasses the vDSO. */
const READER = `
import ctypes, mmap, socket, sys, time
raw = lambda: ctypes.CDLL(None).syscall(${process.arch === 'x64' ? 228 : 113}, 0, (ctypes.c_long * 2)())
kept = []
for line in sys.stdin:
    kept.append(eval(line))
    print(flush=True)
`;

it.for(WRITES)(
  'counts only the reads of the shifted clock by the server itself, after %s',
  async ([, write], { skip }) => {
    skip(!IS_SUPPORTED, 'this needs Linux on x86-64 or arm64');
    if (!isThere('python3', 'wrong clocks of servers')) return;
    const pids: number[] = [];
    const start = () => {
      const child = spawn('python3', ['-c', READER]);
      pids.push(Number(child.pid));
      onTestFinished(() => {
        pids.length = 0;
        child.kill();
      });
      const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
      return (code: string) => {
        child.stdin.write(`${code}\n`);
        return lines.next();
      };
    };
    const [server, script] = [start(), start()];
    await server('socket.create_server(("127.0.0.1", 0))');
    await script('0');
    const keeper = new ClockKeeper(() => pids, write);
    for (const offsetMs of [DAY_MS, -DAY_MS]) {
      const sinceMs = Date.now();
      expect(await keeper.set({ offsetMs, ratePpm: 1e6, sinceMs })).toBeNull();
      await script('time.time()');
      await server('raw(), time.monotonic()');
      expect(await keeper.lastRead()).toBeNull();
      await server('time.time()');
      expectBetween(Number(await keeper.lastRead()), sinceMs, Date.now() + 1);
    }

    // An emulator maps the header and the data of a foreign program, here one for s390x.
    const foreign = join(temporaryFolder('clocks'), 'program');
    writeFileSync(foreign, `${'\x7fELF\x02'.padEnd(18, '\0')}\x16`.padEnd(2 ** 18, '\0'));
    const load = `[mmap.mmap(file.fileno(), 4096, mmap.MAP_PRIVATE, offset=at) for file in [open("${foreign}")] for at in (0, 2 ** 17)]`;
    await server(`${load}, time.time()`);
    expect(await keeper.lastRead()).toBeNull();
    await keeper.set({ offsetMs: 0, ratePpm: 1e6, sinceMs: 0 });
    await start()(load);
    expect(await keeper.set({ offsetMs: DAY_MS, ratePpm: 1e6, sinceMs: 0 })).toContain(
      'in an emulator',
    );
    await keeper.set({ offsetMs: 0, ratePpm: 1e6, sinceMs: 0 });
  },
);

it('is refused on other architectures', () => {
  expect(serverClock({ tellsTime: true }, 's390x')).toMatchObject({
    available: false,
    reason: expect.stringContaining('requires x86-64 or arm64'),
  });
});

// Clock faults on Debian's arm64 kernel, under QEMU. It is booted with the default of Linux 7.1 for
// writes to /proc/PID/mem.

import { beforeAll, describe, expect, it } from 'vitest';
import { ARM64 } from '../../src/runtime/sandbox/clock/arm64.ts';
import { WRITER_CODE } from '../../src/runtime/sandbox/clock/writer-program.ts';
import { assembleComments } from '../support/assembly.ts';
import { isRoot, isThere } from '../support/requirements.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { downloadPackages, installPrograms } from './support/arm64-machine.ts';
import { resultsIn, runGuest } from './support/emulated-machine.ts';

const TOOLS = ['qemu-system-aarch64', 'aarch64-linux-gnu-gcc', 'depmod', 'mkfs.ext4', 'micromamba'];
/** Only ends a machine that hangs: an overloaded host needs less than half of it. */
const GUEST_TIMEOUT_MS = 1_500_000;
const HOUR_MS = 3_600_000;

const SETTINGS = [
  { offsetMs: 0, ratePpm: 1e6 },
  { offsetMs: HOUR_MS + 250, ratePpm: 1e6 },
  { offsetMs: -60_750, ratePpm: 1e6 },
  { offsetMs: 0, ratePpm: 5e6 },
  { offsetMs: 77, ratePpm: 0.25e6 },
  { offsetMs: 0, ratePpm: 1e6 },
].map((skew) => ({ ...skew, sinceMs: Date.now() - 24 * HOUR_MS }));

const PLAN = [
  { at: 500, until: 2_500, params: { type: 'jump', offsetMs: HOUR_MS } },
  { at: 4_000, until: 7_000, params: { type: 'drift', ratePpm: 2e6 } },
].flatMap((fault) =>
  ['n1', 'n2', 'n3'].map((node) => ({
    id: `${node}-${fault.params.type}`,
    kind: 'clock',
    targets: { select: 'nodes', nodes: [node] },
    ...fault,
  })),
);

const FILES = {
  'plan.json': JSON.stringify(PLAN),
  'requests.jsonl': SETTINGS.map(
    (setting) => `${JSON.stringify({ id: 1, op: 'set-clock', setting })}\n`,
  ).join(''),
};

function expectBetween(value: number, least: number, most: number): void {
  expect(value).toBeGreaterThanOrEqual(least);
  expect(value).toBeLessThanOrEqual(most);
}

describe.runIf(isRoot('arm64') && TOOLS.every((tool) => isThere(tool, 'arm64')))('on arm64', () => {
  let output = '';
  const resultsOf = (name: string) => resultsIn(output, name);
  const evidenceOf = (fault: string) =>
    resultsOf('run')[0].results?.faults.find(({ id }) => id === fault)?.evidence;

  beforeAll(async () => {
    const folder = temporaryFolder('arm64');
    await downloadPackages(folder);
    await installPrograms(folder, FILES);
    output = await runGuest(folder, GUEST_TIMEOUT_MS, 'proc_mem.force_override=ptrace');
  }, 2 * GUEST_TIMEOUT_MS);

  it('the bytes of the patch and of its writer are their assembly source', async () => {
    const patch = await assembleComments('arm64.ts', 'arm64', 'choice: .skip 0x48');
    expect(patch.subarray(0x48)).toEqual(ARM64.code);
    expect(await assembleComments('writer-program.ts', 'arm64')).toEqual(WRITER_CODE.arm64);
  });

  it('the kernel refuses a plain write, so all others are made as a tracer', () => {
    expect(resultsOf('plain-write')).toEqual(['EIO']);
  });

  it.each(['glibc', 'musl'])(
    "Docker's agent shifts each wall clock of a busy %s program",
    (libc) => {
      expect(resultsOf('agent'), output).toEqual(
        SETTINGS.map(() => ({ id: 1, ok: true, output: '' })),
      );
      SETTINGS.forEach(({ sinceMs, ratePpm, offsetMs }, index) => {
        const { before, after, fine, coarse, monotonicError } = resultsOf(libc)[index];
        const shifted = (real: number) => sinceMs + (real - sinceMs) * (ratePpm / 1e6) + offsetMs;
        for (const time of fine) expectBetween(time, shifted(before) - 1, shifted(after) + 1);
        for (const time of coarse) expectBetween(time, shifted(before) - 2_000, shifted(after) + 1);
        expect(Math.abs(monotonicError)).toBeLessThan(after - before + 1);
      });
    },
  );

  it.each([
    ['Node.js', 'n1'],
    ['current Go', 'n2'],
  ])('a jump and a drift of a %s server have evidence', (_, id) => {
    expect(evidenceOf(`${id}-jump`), output).toMatchObject({
      effective: true,
      summary: `${id} off by ${HOUR_MS} ms`,
    });
    expect(evidenceOf(`${id}-drift`)).toMatchObject({
      effective: true,
      summary: expect.stringContaining('at 200.0 % of real speed'),
    });
    // The server's own log confirms the jump, the drift and the healing.
    const seconds = resultsOf(id).map((offsetMs) => Math.round(Math.abs(offsetMs) / 1_000));
    expect(seconds).toEqual(expect.arrayContaining([3_600, 1, 2]));
    expect(seconds.slice(seconds.lastIndexOf(3_600))).toContain(0);
  });

  it('a Go 1.19 server, which makes system calls, has none, so the verdict is unknown', () => {
    for (const fault of ['n3-jump', 'n3-drift']) {
      expect(evidenceOf(fault), output).toMatchObject({ effective: false, missed: true });
    }
    expect(resultsOf('run')[0].exitCode).toBe(2);
  });
});

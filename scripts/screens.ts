// What a terminal of 60, 80 and 120 columns shows of a valid run, an invalid run, and a run that
// goes on: the files of test/fixtures/screens. All three are simulated, so they are reproducible.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clipToWidth } from '../src/base/display-width.ts';
import type { Output } from '../src/cli/output.ts';
import { createProgram } from '../src/cli/program.ts';
import { liveLines } from '../src/cli/run/live-view.ts';
import { RunProgress } from '../src/cli/run/progress.ts';
import { type Line, plainText } from '../src/report/line.ts';
import { wrapLine } from '../src/report/terminal/wrap.ts';
import { readStoredRun } from '../src/run/stored/stored-run.ts';
import type { RunSpec } from '../src/run/types.ts';
import { simulate } from '../test/support/bundled.ts';

const COLUMNS = [60, 80, 120] as const;
const COMMANDS = {
  valid: 'run raft-kv --runtime sim --time-limit 20s --seed 3',
  invalid: 'run raft-kv --runtime sim --bug stale-read --seed 1',
} as const;
/** The moment of the valid run at which the live view is drawn, milliseconds. */
const LIVE_AT_MS = 11_000;

/** Texts by the names of their files. */
export async function screens(): Promise<ReadonlyMap<string, string>> {
  const files = new Map<string, string>();
  const valid = await resultOf(COMMANDS.valid);
  const invalid = await resultOf(COMMANDS.invalid);
  const live = await liveViewOf(valid.spec);
  for (const columns of COLUMNS) {
    const wrapped = (lines: readonly Line[]) => lines.flatMap((line) => wrapLine(line, columns));
    files.set(`valid-${columns}.txt`, textOf(wrapped(valid.lines)));
    files.set(`invalid-${columns}.txt`, textOf(wrapped(invalid.lines)));
    // The live view cuts its lines, so that each takes one row.
    const cut = live.map((line): Line => [clipToWidth(plainText(line), columns - 1)]);
    files.set(`live-${columns}.txt`, textOf(cut));
  }
  return files;
}

interface Result {
  readonly lines: readonly Line[];
  readonly spec: RunSpec;
}

/** What a command prints as its result, and the spec of the run that it stored. */
async function resultOf(command: string): Promise<Result> {
  const out = mkdtempSync(join(tmpdir(), 'ordeal-screens-'));
  const lines: Line[] = [];
  const output: Output = {
    result: (more) => void lines.push(...more),
    text: () => undefined,
    json: () => undefined,
    progress: () => undefined,
    live: null,
  };
  try {
    const program = createProgram({ output, version: '0' }, () => undefined);
    await program.parseAsync([...command.split(' '), '--out', out], { from: 'user' });
    const { test } = readStoredRun(join(out, 'latest'));
    return { lines: lines.map((line) => timeless(line, out)), spec: test.spec };
  } finally {
    rmSync(out, { recursive: true });
  }
}

/** Replaces the run's folder and all dates with fixed ones. */
function timeless(line: Line, out: string): Line {
  const folder = new RegExp(`\\S*${out.split('/').at(-1)}(/[a-z-]+)/\\S+?Z-`);
  const cleaned = (text: string) =>
    text
      .replace(folder, 'runs$1/2026-01-02T030405.678Z-')
      .replace(/expires: [\d-]+/, 'expires: 2026-04-02');
  return line.map((part) =>
    typeof part === 'string' ? cleaned(part) : { ...part, text: cleaned(part.text) },
  );
}

/** The live view at one moment of the run's own time. */
async function liveViewOf(spec: RunSpec): Promise<readonly Line[]> {
  let now = 0;
  let seen: readonly Line[] = [];
  const progress = new RunProgress(() => now);
  await simulate(spec, {
    observer: {
      phase: (name, detail) => progress.phase(name, detail),
      faultInjected: (fault, resolved) => progress.faultInjected(fault, resolved),
      faultHealed: (record) => progress.faultHealed(record),
      nodeStatus: (node, status) => progress.nodeStatus(node, status),
      op(op) {
        now = op.time / 1e6;
        progress.op(op);
        if (seen.length === 0 && progress.runTimeMs() >= LIVE_AT_MS) {
          seen = liveLines(progress, spec, now);
        }
      },
    },
  });
  return seen;
}

function textOf(lines: readonly Line[]): string {
  return lines.map((line) => `${plainText(line).trimEnd()}\n`).join('');
}

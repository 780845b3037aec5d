import { expect, it } from 'vitest';
import { sleep } from '../../../src/base/clock.ts';
import { type Standing, showWork } from '../../../src/cli/long-work.ts';
import { type Line, plainText } from '../../../src/report/line.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';

/** What is shown of work that takes so long, and is half done after half of that. */
async function shown(
  wholeMs: number,
  isLive: boolean,
  detailAt = (_ms: number) => 'all valid',
): Promise<readonly string[]> {
  const clock = createVirtualClock();
  const seen: string[] = [];
  const live = {
    columns: () => 80,
    draw: (lines: readonly Line[]) => void seen.push(lines.map(plainText).join('/')),
    clear: () => void seen.push('cleared'),
  };
  const output = {
    ...{ result: () => undefined, text: () => undefined, json: () => undefined },
    progress: (line: Line) => void seen.push(plainText(line)),
    live: isLive ? live : null,
  };
  const standing = (): Standing => {
    const share = clock.now() / 1e6 / wholeMs;
    const done = `${Math.round(share * 100)} of 100`;
    return { done, share, detail: detailAt(clock.now() / 1e6), below: [['  seed 7']] };
  };
  const work = showWork(output, 'seeds', standing, clock);
  await clock.runUntilSettled(sleep(clock, wholeMs - 1));
  work.close();
  return seen;
}

it('long work is a line on a terminal, with what is done and what is left', async () => {
  const lines = await shown(4_000, true);
  expect(lines[0]).toBe('seeds  ━─────────────────── 6 of 100: all valid/  seed 7');
  expect(lines[7]).toBe('seeds  ━━━━━━━━━━────────── 50 of 100, about 2s left: all valid/  seed 7');
  expect(lines.slice(15)).toEqual(['cleared']);
});

it('a log gets a line every 30 s while only the counters and the estimate change', async () => {
  expect(await shown(4_000, false)).toEqual([]);
  expect(await shown(125_000, false)).toEqual([
    'seeds  4 of 100, about 2m left: all valid',
    'seeds  28 of 100, about 90s left: all valid',
    'seeds  52 of 100, about 60s left: all valid',
    'seeds  76 of 100, about 30s left: all valid',
  ]);
});

it.each([
  ['0 not valid', '1 not valid', 2],
  ['999 not valid', '1,000 not valid', 1],
  ['kill n1', 'kill n2', 2],
  ['kill app-1', 'kill app-2', 2],
  ['3 valid', '3 valid, 1 invalid', 2],
])('a log of "%s" and then "%s" has %i lines', async (before, after, lines) => {
  expect(await shown(30_000, false, (ms) => (ms < 12_000 ? before : after))).toHaveLength(lines);
});

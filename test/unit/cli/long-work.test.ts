import { expect, it } from 'vitest';
import { sleep } from '../../../src/base/clock.ts';
import { type Standing, showWork } from '../../../src/cli/long-work.ts';
import { type Line, plainText } from '../../../src/report/line.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';

/** What is shown of work that takes so long, and is half done after half of that. */
async function shown(wholeMs: number, isLive: boolean): Promise<readonly string[]> {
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
    return { done, share, detail: 'all valid', below: [['  seed 7']] };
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

it('is told now and then where nobody watches, and more seldom the longer it takes', async () => {
  expect(await shown(9_000, false)).toEqual(['seeds  56 of 100, about 4s left: all valid']);
  const hours = await shown(3 * 3_600_000, false);
  expect(hours[0]).toBe('seeds  0 of 100, about 3h left: all valid');
  expect(hours.length).toBeLessThan(80);
});

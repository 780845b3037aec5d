// A sweep of files names the step of each planted bug of a simulated store.

import { expect, it } from 'vitest';
import { sweep, TIMEOUT_MS } from './support/sweep-files.ts';

const BUGS: Readonly<Record<string, RegExp>> = {
  start: /^`recovery` fails if n1 is killed before `write \/data\/db\/meta` .*in the first start/,
  recovery: /^`set-full` fails if .*, and then .*`\w+ \/data\/db\/log` .*in a restart/,
  compaction: /^`set-full` fails if .*snapshot\.new` .*in compact/,
  retry: /^`set-full` fails if `sync \/data\/db\/log` after `write` returns EIO/,
  tail: /^`set-full` fails if n1 loses power and tears unsynced data before `sync \/data\/db\/log`/,
};

for (const [bug, sentence] of Object.entries(BUGS)) {
  it(`names the step of the ${bug} bug`, { timeout: TIMEOUT_MS }, async () => {
    const { violations } = await sweep(bug, '--bail');
    expect(violations[0]).toMatchObject({
      text: expect.stringMatching(sentence),
      isConfirmed: true,
    });
  });
}

// A check that is interrupted is no verdict.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { InterruptedError } from '../../../src/base/errors.ts';
import { checkHistories } from '../../../src/cli/check/check-histories.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('an interrupted check is an error, not an unknown history', async () => {
  const path = join(temporaryFolder('check'), 'history.edn');
  writeFileSync(path, '[0 :invoke :read nil]\n[0 :ok :read nil]\n');
  const controller = new AbortController();
  const output = {
    result: () => expect.unreachable('nothing is known to print'),
    text: () => undefined,
    json: () => undefined,
    progress: () => undefined,
    live: null,
  };
  const judging = () => {
    controller.abort();
    return { checkers: [], doubts: () => [], notes: [], effort: 1 };
  };
  const asUsual = { format: undefined, isKeyed: undefined, observer: undefined };
  const how = { judging, ...asUsual, allowTruncated: false };
  const budget = { timeMsMax: 1000, memoryBytesMax: 1e9, now: () => 0, signal: controller.signal };
  const check = checkHistories(output, [path], { ...how, explains: false, asJson: false }, budget);
  await expect(check).rejects.toThrow(InterruptedError);
});

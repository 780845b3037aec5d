// An incomplete NATS batch is a failed read. Otherwise the run reports unexpected or lost elements.

import { Readable } from 'node:stream';
import { headers } from 'nats';
import { expect, it } from 'vitest';
import { readBatch } from '../../../suites/nats/batch.ts';

const message = (text: string) => ({ headers: headers(), string: () => text });

it('returns a complete batch, including duplicates', async () => {
  const replies = [message('0'), message('7'), { string: () => '7' }];
  expect(await readBatch(Readable.from(replies), 3)).toEqual([0, 7, 7]);
});

it.each([
  [404, 'No Messages'],
  [408, 'Request Timeout'],
  [409, 'Consumer Deleted'],
  [503, 'No Responders'],
])('rejects status %i in place of a message', async (code, description) => {
  const replies = [message('1'), { headers: headers(code, description), string: () => '' }];
  await expect(readBatch(Readable.from(replies), 2)).rejects.toThrow(`${code} ${description}`);
});

it('rejects a batch that ends early', async () => {
  const reading = readBatch(Readable.from([message('1')]), 2);
  await expect(reading).rejects.toThrow('expected 2 messages, got 1');
});

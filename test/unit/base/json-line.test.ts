import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { jsonLine } from '../../../src/base/json.ts';

it('is one line for readline, with any line separator in a string', async () => {
  const message = { text: 'a\u2028b\u2029c\rd\ne\\\u2028' };
  const lines = await Array.fromAsync(
    createInterface({ input: Readable.from([jsonLine(message)]) }),
  );
  expect(lines.map((line) => JSON.parse(line))).toEqual([message]);
});

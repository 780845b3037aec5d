// The parallel scan of a subject returns each of its messages once.

import { expect, it } from 'vitest';
import { readFromLeader } from '../../../suites/nats/reads.ts';
import { ErrorCode } from '../../../suites/nats/streams/api.ts';

const many = Array.from({ length: 150 }, (_, index) => 7 + index + Math.floor(index ** 2 / 40));

function read(sequences: number[], last = sequences.at(-1), broken = -1) {
  async function getMessage(_, request) {
    const seq = request.last_by_subj ? last : sequences.find((each) => each >= request.seq);
    if (seq === broken) throw new Error('no leader');
    if (seq === undefined) throw { api_error: { err_code: ErrorCode.noMessage } };
    return { seq, string: () => String(seq) };
  }
  return readFromLeader({ streams: { getMessage } }, 'a', 'a.b', new AbortController().signal);
}

it.each([[[]], [[1]], [[4, 5, 6]], [many]])('reads the set %#', async (sequences) => {
  expect(await read(sequences)).toEqual(sequences);
});

it('does not rely on the position of the last message', async () => {
  expect(await read(many, 2)).toEqual(many);
});

it('fails if one range fails', async () => {
  await expect(read(many, undefined, many[70])).rejects.toThrow('no leader');
});

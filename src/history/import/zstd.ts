// The zstd decoder for versions of Node that have none. It is synchronous and unpacks everything it
// is given at once, so it gets small slices: the reader can then stop at the first bad byte.

import { onNextTurn } from '../../base/clock.ts';

/** Four bytes can encode a block of 128 KiB, so one slice unpacks to about 2 MiB at most. */
const SLICE_BYTES = 64;
const BLOCK_BYTES_MAX = 1 << 17;
/** The default limit of the zstd program and of Node's decoder. */
const WINDOW_BYTES_MAX = 1 << 27;

/** fzstd has no option for the window; `s.e` is the window size of the current frame. */
interface DecoderState {
  readonly s: { readonly e: number };
}

/** The content of `chunks`, unpacked as it is consumed. Throws where they are damaged. */
export async function* unpackedZstd(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const { Decompress } = await import('fzstd');
  const ready: Buffer[] = [];
  const decoder = new Decompress((data) => {
    if (data.length === 0) return;
    if (data.length > BLOCK_BYTES_MAX) throw new Error('a block is larger than 128 KiB');
    if ((decoder as unknown as DecoderState).s.e > WINDOW_BYTES_MAX) {
      throw new Error('the window is larger than 128 MiB');
    }
    ready.push(Buffer.from(data.buffer, data.byteOffset, data.byteLength));
  });
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += SLICE_BYTES) {
      decoder.push(chunk.subarray(at, at + SLICE_BYTES));
      if (ready.length === 0) continue;
      yield* ready.splice(0);
      // Lets signal handlers and timers run.
      await new Promise<void>(onNextTurn);
    }
  }
  decoder.push(new Uint8Array(0), true);
  yield* ready;
}

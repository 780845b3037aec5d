// Plays a connection's data through a decoder.

import type { CallError, ReplyStatus } from '../../../../src/runtime/abilities/points.ts';
import type { DecodedCall } from '../../../../src/runtime/calls/decoder.ts';
import { createDecoder } from '../../../../src/runtime/calls/protocols/detect.ts';
import type { Side } from '../../../../src/runtime/calls/protocols/parser.ts';

/** In Latin-1. `passed` is what the other end received, if that differs. */
export type Turn = readonly [from: Side, sent: string, passed?: string];

interface Options {
  /** The sizes of chunks, used in turn. */
  readonly sizes?: readonly number[];
  readonly flushes?: boolean;
  /** Rejects each request that contains FAILME, and the first commit after FAILCOMMIT. */
  readonly rejects?: boolean;
  readonly error?: CallError;
}

interface Played {
  readonly calls: readonly DecodedCall[];
  /** `name: status` of each call. */
  readonly lines: readonly string[];
  readonly passed: Readonly<Record<Side, string>>;
  readonly mostHeld: number;
}

export function play(
  turns: readonly Turn[],
  { sizes = [1 << 16], flushes, rejects, error }: Options = {},
): Played {
  const decoder = createDecoder();
  const statuses = new Map<DecodedCall, ReplyStatus[]>();
  const passed = { caller: '', callee: '' };
  let [chunks, received, mostHeld, failsCommit] = [0, 0, 0, false];
  const onRequest = (call: DecodedCall, bytes: Buffer): Buffer | undefined => {
    statuses.set(call, []);
    const isChosen = bytes.includes('FAILME') || (failsCommit && call.role === 'commit');
    failsCommit ||= bytes.includes('FAILCOMMIT');
    if (!rejects || !call.canFail || !isChosen) return call.substitute ?? bytes;
    failsCommit = false;
    const { toCallee, toCaller } = call.reject(error);
    passed.callee += toCaller?.toString('latin1') ?? '';
    return toCallee;
  };
  const flush = (from: Side): void => {
    for (const { bytes } of decoder.flush(from)) passed[from] += bytes.toString('latin1');
  };
  for (const [from, sent] of turns) {
    for (let at = 0; at < sent.length;) {
      const chunk = Buffer.from(sent.slice(at, at + sizes[chunks++ % sizes.length]!), 'latin1');
      at += chunk.length;
      received += chunk.length;
      for (const piece of decoder.push(from, chunk)) {
        const bytes = piece.type === 'request' ? onRequest(piece.call, piece.bytes) : piece.bytes;
        passed[from] += bytes?.toString('latin1') ?? '';
        if (piece.type === 'reply' && piece.status) statuses.get(piece.call)!.push(piece.status);
      }
      mostHeld = Math.max(mostHeld, received - passed.caller.length - passed.callee.length);
      if (flushes) flush(from);
    }
  }
  flush('caller');
  flush('callee');
  const lines = [...statuses].map(
    ([call, all]) => `${call.name}: ${all.join() || (call.hasReply ? 'unanswered' : 'one-way')}`,
  );
  return { calls: [...statuses.keys()], lines, passed, mostHeld };
}

export function sentIn(turns: readonly Turn[]): Record<Side, string> {
  const sent = { caller: '', callee: '' };
  for (const [from, text] of turns) sent[from] += text;
  return sent;
}

/** Turns that alternate, starting with the caller. */
export function dialogue(...texts: readonly string[]): Turn[] {
  return texts.map((text, index) => [index % 2 === 0 ? 'caller' : 'callee', text]);
}

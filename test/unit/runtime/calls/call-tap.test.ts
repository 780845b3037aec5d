// The tap that stops a connection at each call: directly, and through a sandbox's messages.

import { describe, expect, it } from 'vitest';
import { sleep } from '../../../../src/base/clock.ts';
import type { CallReply, HeldCall } from '../../../../src/runtime/abilities/points.ts';
import { CallTap, FLUSH_MS, LINGER_MS, STREAM_MS } from '../../../../src/runtime/calls/call-tap.ts';
import type { Decoder } from '../../../../src/runtime/calls/decoder.ts';
import { QUEUED_BYTES_MAX } from '../../../../src/runtime/calls/piece-queue.ts';
import { CallReporter, RemoteCalls } from '../../../../src/runtime/calls/remote-calls.ts';
import { createVirtualClock } from '../../../support/virtual-clock.ts';

/** `a?` is a request, `a!` a message without a reply, `a,` a part of a reply, and `a.` its end. */
function punctuationDecoder(): Decoder {
  const rest = { caller: '', callee: '' };
  const unanswered = new Set();
  const pieceOf = (text: string) => {
    const bytes = Buffer.from(text);
    const [oldest] = unanswered;
    if (text.endsWith(',')) return { type: 'reply', bytes, call: oldest };
    if (text.endsWith('.')) {
      unanswered.delete(oldest);
      return { type: 'reply', bytes, call: oldest, status: 'ok' };
    }
    const reject = () => {
      if (text === 'swap?') return { toCallee: Buffer.from('bad?') };
      unanswered.delete(call);
      return { toCaller: Buffer.from('no.'), closes: text === 'last?' };
    };
    const call = { name: text[0], hasReply: text.endsWith('?'), canFail: true, reject };
    if (call.hasReply) unanswered.add(call);
    return { type: 'request', bytes, call };
  };
  return {
    push(from, chunk) {
      const texts = `${rest[from]}${chunk} `.split(/(?<=[?!,.])/);
      rest[from] = texts.pop().slice(0, -1);
      return texts.map(pieceOf);
    },
    isWaiting: (from) => rest[from] !== '',
    flush(from) {
      const bytes = Buffer.from(rest[from]);
      rest[from] = '';
      return [{ type: 'other', bytes }];
    },
  };
}

function recordingEnd() {
  const end = {
    got: '',
    isPaused: false,
    write(data: Uint8Array | string) {
      end.got += data;
    },
    end: () => end.write('<fin>'),
    reset: () => end.write('<rst>'),
    setPaused(isPaused: boolean) {
      end.isPaused = isPaused;
    },
  };
  return end;
}

describe.each(['local', 'remote'])('a %s tap', (place) => {
  function open(decide?: (call: HeldCall) => void) {
    const clock = createVirtualClock();
    const ends = { caller: recordingEnd(), callee: recordingEnd() };
    const calls: HeldCall[] = [];
    const replies: (CallReply | null)[] = [];
    const notices: string[] = [];
    const call = (held: HeldCall) => {
      calls.push(held);
      decide?.(held);
    };
    const remote = new RemoteCalls(call, (commands) => {
      for (const command of commands) reporter.perform(command);
    });
    const reporter = new CallReporter((events) => {
      notices.push(JSON.stringify(events));
      for (const event of JSON.parse(notices.at(-1))) remote.receive(event);
    });
    const link =
      place === 'local' ? { from: 'a', to: 'b', connection: 1, call } : reporter.linkTo('b');
    const tap = new CallTap({ clock, link, ...ends }, punctuationDecoder());
    const wait = (ms = 0) => clock.runUntilSettled(sleep(clock, ms));
    return {
      ...{ ...ends, tap, calls, replies, notices, wait },
      received: () => [ends.caller.got, ends.callee.got],
      write(from: 'caller' | 'callee', text: string) {
        tap.data(from, Buffer.from(text));
        return wait();
      },
      send(index: number, holdsReply = false) {
        calls[index].send(holdsReply, (reply) => replies.push(reply));
        return wait();
      },
      act(
        index: number,
        method: 'release' | 'reset' | 'fail' | 'close' | 'delayClose',
        argument?: unknown,
      ) {
        calls[index][method](argument);
        return wait();
      },
    };
  }

  it('keeps later data and the end of each stream behind a held request or reply', async () => {
    const { write, send, act, tap, caller, callee, calls, replies, received } = open();
    await write('caller', 'a?b?rest');
    tap.ended('caller', callee.end);
    expect([calls.length, callee.got]).toEqual([1, '']);
    await send(0, true);
    await send(1);
    await write('callee', 'x,');
    expect(replies).toEqual([]);
    await write('callee', 'y.z.');
    tap.ended('callee', caller.end);
    expect([replies.length, ...received()]).toEqual([2, '', 'a?b?rest<fin>']);
    await act(0, 'release');
    expect(caller.got).toBe('x,y.z.<fin>');
  });

  it('passes a long pipeline to a gate that decides synchronously', async () => {
    let events = '';
    const { write, callee } = open((call) => {
      events += 'c';
      call.send(false, () => {
        events += 'r';
      });
    });
    await write('caller', 'a!'.repeat(10_000));
    expect([callee.got, events]).toEqual(['a!'.repeat(10_000), 'cr'.repeat(10_000)]);
  });

  it('delivers nothing after a reset, and ignores later decisions', async () => {
    const { write, send, act, calls, replies, received } = open();
    await write('caller', 'a?b?c?');
    await send(0);
    await act(1, 'reset');
    await write('caller', 'd?');
    await write('callee', 'x.');
    await send(1);
    for (const method of ['fail', 'release', 'reset'] as const) await act(1, method);
    expect([calls.length, replies, ...received()]).toEqual([2, [null, null], '<rst>', 'a?<rst>']);
  });

  it.each([
    ['caller', ['<rst>', 'a!<fin>']],
    ['callee', ['a!<fin>', '<fin>']],
  ] as const)('does not destroy a message of the %s that has no reply', async (from, expected) => {
    const { write, send, act, wait, received } = open();
    await write(from, 'a!b!');
    await send(0, true);
    await act(0, 'reset');
    expect(received()).toEqual(expected);
    await wait(LINGER_MS);
    expect(received()).toEqual(expected.map((text) => `${text}<rst>`));
  });

  it('lets the callee read the requests of a caller that is gone', async () => {
    const { write, send, tap, callee } = open();
    await write('caller', 'a?b?');
    await send(0);
    tap.ended('caller', callee.reset, true);
    await send(1);
    expect(callee.got).toBe('a?b?<fin>');
  });

  it('reports null if the callee ends before its reply does', async () => {
    const { write, send, tap, caller, replies } = open();
    await write('caller', 'a?b?');
    await send(0, true);
    await write('callee', 'x,');
    tap.ended('callee', caller.end);
    await send(1);
    expect([replies, caller.got]).toEqual([[null, null], 'x,<fin>']);
  });

  it.each([
    ['b?', 'x.y.', ['x.no.y.', 'a?c?']],
    ['swap?', 'x.error.y.', ['x.error.y.', 'a?bad?c?']],
    ['last?', 'x.', ['x.no.<fin>', 'a?<fin>']],
  ])('fails %s in its place among pipelined requests', async (request, replies, expected) => {
    const { write, received } = open((call) =>
      call.name === request[0] ? call.fail() : call.send(false, () => undefined),
    );
    await write('caller', `a?${request}c?`);
    await write('callee', replies);
    expect(received()).toEqual(expected);
  });

  it('closes cleanly after the earlier replies of a pipeline', async () => {
    const { write, send, act, calls, received } = open();
    await write('caller', 'a?b?c?');
    for (const index of [0, 1, 2]) await send(index, index === 1);
    await write('callee', 'x.y.z.');
    await write('caller', 'd?');
    expect(calls.map(({ isPipelined }) => isPipelined)).toEqual([false, true, true, false]);
    await act(1, 'close');
    expect([calls[0].isOpen(), ...received()]).toEqual([false, 'x.<fin>', 'a?b?c?<fin>']);
  });

  it('replaces a held reply with an HTTP error', async () => {
    const { write, send, act, caller } = open();
    await write('caller', 'a?');
    await send(0, true);
    await write('callee', 'x.');
    await act(0, 'close', 504);
    expect(caller.got).toMatch(/^HTTP\/1.1 504 .*Connection: close.*}<fin>$/s);
  });

  it("stays open while the callee's close waits behind a held reply", async () => {
    const { write, send, act, wait, tap, calls, caller } = open();
    await write('caller', 'a?');
    await send(0, true);
    await write('callee', 'x.');
    tap.ended('callee', caller.end);
    await wait();
    expect(calls[0].isOpen()).toBe(true);
    await act(0, 'release');
    expect([calls[0].isOpen(), caller.got]).toEqual([false, 'x.<fin>']);
  });

  it('reports that the caller has closed, and can keep that from the callee', async () => {
    const { write, send, act, wait, tap, calls, callee } = open();
    await write('caller', 'a?');
    await send(0);
    await act(0, 'delayClose', true);
    expect(calls[0].isOpen()).toBe(true);
    tap.ended('caller', callee.end);
    await wait();
    expect([calls[0].isOpen(), callee.got]).toEqual([false, 'a?']);
    await act(0, 'delayClose', false);
    expect(callee.got).toBe('a?<fin>');
  });

  it('reports a held reply that keeps streaming', async () => {
    const { write, send, act, wait, caller, replies } = open();
    await write('caller', 'a?');
    await send(0, true);
    await wait(2 * STREAM_MS);
    for (const part of ['x,', 'y,']) {
      expect(replies).toEqual([]);
      await write('callee', part);
      await wait(STREAM_MS - 1);
    }
    await act(0, 'release');
    await write('callee', 'z,');
    expect([replies.length, caller.got]).toEqual([1, 'x,y,z,']);
  });

  it('flushes an incomplete message once its sender is silent', async () => {
    const { write, wait, callee } = open();
    for (const text of ['a', 'b']) {
      await write('caller', text);
      await wait(FLUSH_MS - 1);
    }
    expect(callee.got).toBe('');
    await wait(10);
    expect(callee.got).toBe('ab');
  });

  it('pauses a sender while too much is held, and reports a held reply that cannot end', async () => {
    const { write, send, act, wait, caller, callee, replies } = open();
    const long = 'x'.repeat(QUEUED_BYTES_MAX);
    await write('caller', `${long}?unfinished`);
    await wait(2 * FLUSH_MS);
    expect(caller.isPaused).toBe(true);
    await send(0, true);
    expect([caller.isPaused, callee.got.at(-1)]).toEqual([false, '?']);
    await write('callee', `${long},`);
    expect([callee.isPaused, replies.length, caller.got]).toEqual([true, 1, '']);
    await act(0, 'release');
    await write('callee', '.');
    expect([callee.isPaused, replies.length]).toEqual([false, 1]);
  });

  it('reports the ids in a prefix of each message, and no other values', async () => {
    const { write, send, calls, replies, notices } = open();
    await write('caller', `a secret 1234567890 ${'x'.repeat(20_000)} 2222222222?`);
    await send(0);
    const ids = Array.from({ length: 30 }, (_, index) => `${3_000_000_000 + index}`);
    await write('callee', `secret ${ids}.`);
    expect(calls[0].requestIds).toEqual(['1234567890']);
    expect(replies).toEqual([{ status: 'ok', requestIds: ids.slice(0, 20) }]);
    expect(notices.join()).not.toMatch(/secret|Buffer/);
  });
});

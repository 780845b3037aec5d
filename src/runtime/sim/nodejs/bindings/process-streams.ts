// The standard streams of a process, and its message channel.

import type { KernelParts } from './create-kernel.ts';
import { type Internal, load, replace } from './internals.ts';
import type { Kernel } from './kernel.ts';

const { Readable, Writable } = load('stream');
const clone = structuredClone;

export function installStreams(kernel: Kernel, parts: KernelParts): void {
  replace(process, {
    stdin: createInput(parts),
    stdout: createOutput(kernel, 'stdout', 1),
    stderr: createOutput(kernel, 'stderr', 2),
    _rawDebug: (...values: unknown[]) =>
      parts.channel.send(['stderr', `${load('util').format(...values)}\n`]),
  });
  if (parts.boot.hasMessages) installMessages(parts);
}

function createOutput(kernel: Kernel, name: 'stdout' | 'stderr', fd: number): object {
  const stream = new Writable({
    write(bytes: Uint8Array, _encoding: string, done: () => void) {
      kernel.output(name, bytes);
      done();
    },
    // As in Node.js, a standard stream cannot be closed.
    destroy(error: Error | null, done: (error: Error | null) => void) {
      done(error);
      stream._undestroy();
    },
  });
  return Object.assign(stream, { fd, _isStdio: true });
}

function createInput({ boot, loop }: KernelParts): object {
  let isReading = false;
  let hasRef = true;
  const update = (reading: boolean, ref: boolean): object => {
    isReading = reading;
    hasRef = ref;
    loop.keepAlive(stream, boot.hasInput && isReading && hasRef);
    return stream;
  };
  const stream = new Readable({
    read() {
      if (boot.hasInput)
        update(stream.readableFlowing !== false || stream.listenerCount('readable') > 0, hasRef);
      else loop.later(0, () => stream.push(null));
    },
  });
  stream.on('resume', () => update(stream.readableFlowing === true, hasRef));
  stream.on('pause', () => update(false, hasRef));
  stream.on('close', () => update(false, hasRef));
  loop.on('stdin', (text: string) => stream.push(text));
  return Object.assign(stream, {
    fd: 0,
    ref: () => update(isReading, true),
    unref: () => update(isReading, false),
  });
}

/** As in a forked process, messages wait for the first listener, which keeps the process alive. */
function installMessages({ channel, loop }: KernelParts): void {
  const emitter: Internal = process;
  const waiting: unknown[] = [];
  const isListening = (): boolean => emitter.connected && emitter.listenerCount('message') > 0;
  const deliver = (): void => {
    while (waiting.length > 0 && isListening()) emitter.emit('message', waiting.shift());
    loop.keepAlive(waiting, isListening());
  };
  const onListener = (name: unknown): void => {
    if (name === 'message') process.nextTick(deliver);
  };
  emitter.on('newListener', onListener).on('removeListener', onListener);
  loop.on('message', (message) => {
    waiting.push(message);
    deliver();
  });
  Object.assign(process, {
    connected: true,
    send(message: unknown, ...rest: unknown[]) {
      channel.send(['message', clone(message)]);
      const callback = rest.at(-1);
      if (typeof callback === 'function') process.nextTick(callback, null);
      return true;
    },
    disconnect() {
      emitter.connected = false;
      loop.keepAlive(waiting, false);
      process.nextTick(() => emitter.emit('disconnect'));
    },
  });
}

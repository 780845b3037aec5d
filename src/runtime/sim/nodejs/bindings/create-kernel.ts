// Implements `Kernel` with the channel and the event loop.

import type { Boot } from '../protocol.ts';
import type { DeviceName } from '../types.ts';
import { type BusyTime, COST } from './busy-time.ts';
import type { Channel } from './channel.ts';
import type { EventLoop } from './event-loop.ts';
import { load } from './internals.ts';
import type { Kernel } from './kernel.ts';
import { createRandomStream } from './random-stream.ts';
import { findRequester } from './requester.ts';

export interface KernelParts {
  readonly boot: Boot;
  readonly channel: Channel;
  readonly loop: EventLoop;
  readonly busy: BusyTime;
  readonly directory: { current: string };
}

/** The least time between two reads of the monotonic clock. Virtual time catches up afterwards. */
const CLOCK_READ_NS = 100;
/** A real monotonic clock is never 0, and programs use that value for "not set". */
const HOST_UPTIME_NS = 1e9;

export function createKernel({ boot, channel, loop, busy, directory }: KernelParts): Kernel {
  const { StringDecoder } = load('string_decoder');
  const decoders = {
    stdout: new StringDecoder(),
    stderr: new StringDecoder(),
    assertions: new StringDecoder(),
  };
  const streams = new Map<string, () => number>();
  const refused = new Set<string>();
  let lastReadNs = 0;
  return {
    hostname: boot.hostname,
    ip: boot.ip,
    account: boot.identity.account,
    startNs: HOST_UPTIME_NS + boot.startNs,
    cwd: () => directory.current,
    monotonicMs() {
      busy.spin(COST.clockRead);
      lastReadNs = Math.max(channel.nowNs, lastReadNs + CLOCK_READ_NS);
      return lastReadNs / 1e6;
    },
    wallMs() {
      busy.spin(COST.clockRead);
      return channel.wallMs;
    },
    random(purpose) {
      const stream = streams.get(purpose) ?? createRandomStream(boot.seed, purpose, channel);
      streams.set(purpose, stream);
      return stream;
    },
    later: (delayNs, callback) => loop.later(delayNs, callback),
    keepAlive: (handle, isOn) => loop.keepAlive(handle, isOn),
    refuse(what, isOptional = false) {
      // The add-ons of different packages often have the same file name.
      const key = `${isOptional} ${what}`;
      if (!refused.has(key))
        channel.send(['refused', { what, isOptional, requester: findRequester() }]);
      refused.add(key);
      const error = new Error(`${what} cannot be simulated: use --runtime process or docker`);
      return Object.assign(error, { code: 'ERR_ORDEAL_REFUSED' });
    },
    output: (stream, bytes) => channel.send([stream, decoders[stream].write(bytes)]),
    device<Settings, Command, Event>(name: DeviceName, onEvent: (event: Event) => void) {
      loop.on(name, onEvent);
      return {
        settings: boot.settings[name] as Settings,
        send: (command: Command) => channel.send([name, command]),
        call<Reply>(command: Command) {
          busy.spin(COST.call);
          return channel.yield(['call', name, command]) as Reply;
        },
      };
    },
  };
}

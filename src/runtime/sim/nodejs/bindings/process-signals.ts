// Signals. The simulator knows which ones have listeners, so the others also end a blocked process.

import { isFatalSignal } from '../signals.ts';
import type { KernelParts } from './create-kernel.ts';
import { binding, type Internal, replace } from './internals.ts';
import type { Kernel } from './kernel.ts';

export function installSignals(kernel: Kernel, { boot, channel, loop }: KernelParts): void {
  const { identity } = boot;
  // 0 is the group of the process itself.
  const living = [0, identity.pid, ...identity.parents.map(({ pid }) => pid)];
  const emitter: Internal = process;
  const numbers: Record<string, number> = binding('constants').os.signals;
  const handled = new Set<string>();
  const setHandled = (name: string, isHandled: boolean): void => {
    if (!Object.hasOwn(numbers, name)) return;
    if (isHandled) handled.add(name);
    else handled.delete(name);
    channel.send(['signals', [...handled]]);
  };
  const endIfFatal = (name: string): void => {
    if (isFatalSignal(name, handled.has(name), identity.pid))
      channel.end('exited', `signal ${name}`);
  };
  emitter.on('newListener', (name: string) => setHandled(name, true));
  emitter.on('removeListener', (name: string) => setHandled(name, emitter.listenerCount(name) > 0));
  loop.on('signal', (name: string) => {
    endIfFatal(name);
    emitter.emit(name, name, numbers[name]);
  });
  replace(process, {
    abort: () => channel.end('exited', 'signal SIGABRT'),
    _kill(pid: number | string, signal: number): number {
      const isSelf = Number(pid) === process.pid;
      // Programs probe the pid in a lock file that an earlier incarnation left behind.
      if (signal === 0) return living.includes(Number(pid)) ? 0 : binding('uv').UV_ESRCH;
      if (!isSelf) throw kernel.refuse('process.kill of another process');
      const name = Object.keys(numbers).find((each) => numbers[each] === signal);
      if (name === undefined) return binding('uv').UV_EINVAL;
      if (/^SIG(STOP|TSTP|TTIN|TTOU)$/.test(name)) throw kernel.refuse(`process.kill with ${name}`);
      endIfFatal(name);
      channel.events.push(['signal', name]);
      return 0;
    },
  });
}

// The program of the self-test. It prints the name of each check that passes, and uses each device.

import { binding, load } from './internals.ts';
import type { Kernel } from './kernel.ts';
import type { Program } from './run-program.ts';

const HOUR_MS = 3_600_000;

/** Must be called before the bindings are replaced. */
export function createProbe(kernel: Kernel): Program {
  const { TCP: RealTcp, constants } = binding('tcp_wrap');
  let draws = 0;
  const random = (purpose: string) => (): number => {
    draws++;
    return kernel.random(purpose)();
  };
  const check = (name: string, hasPassed: boolean): void => {
    if (hasPassed) kernel.output('stdout', Buffer.from(name));
  };
  const main = async (): Promise<void> => {
    const attempts = [
      () => new RealTcp(constants.SOCKET).bind('127.0.0.1', 0),
      () => load('dgram').createSocket('udp4'),
      () => new (load('child_process').ChildProcess)(),
    ];
    check('fence', attempts.every(isRefused));
    const startMs = Date.now();
    await load('timers/promises').setTimeout(HOUR_MS);
    check('timers', Date.now() - startMs === HOUR_MS);
    draws = 0;
    await new Promise((resolve) => load('crypto').randomBytes(16, resolve));
    check('crypto', draws > 0);
    load('fs').stat(kernel.cwd(), () => undefined);
    load('net').createServer().listen(0, '127.0.0.1');
  };
  return { kernel: { ...kernel, random }, main };
}

function isRefused(attempt: () => unknown): boolean {
  try {
    attempt();
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ERR_ORDEAL_REFUSED';
  }
}

// Whether something listens at an address: the plainest way to ask a server whether it is there.

import { createConnection } from 'node:net';
import type { Address } from '../abilities/servers.ts';

export function acceptsConnection(address: Address, timeoutMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createConnection({ ...address, timeout: timeoutMs });
    const settle = (accepted: boolean): void => {
      socket.destroy();
      resolve(accepted);
    };
    socket.once('connect', () => settle(true));
    socket.once('timeout', () => settle(false));
    socket.once('error', () => settle(false));
  });
}

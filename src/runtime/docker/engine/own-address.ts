// Whether an address is this machine's own. A bridge with such an address leads directly to its
// containers.

import { createSocket } from 'node:dgram';

/** Also where its interface is down, as a bridge without containers is. */
export function isOwnAddress(address: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.on('error', () => socket.close(() => resolve(false)));
    socket.bind(0, address, () => socket.close(() => resolve(true)));
  });
}

// A listener on loopback that stands in for a server. It is switched off while that server does not
// listen, so that callers are refused by the kernel, as they would be by the server's.

import { once } from 'node:events';
import {
  type AddressInfo,
  createConnection,
  createServer,
  type Server,
  type Socket,
} from 'node:net';

export const LOOPBACK = '127.0.0.1';

export class SwitchedListener {
  readonly port: number;
  readonly #accept: (socket: Socket) => void;
  readonly #reservation: readonly Socket[];
  #server: Server | null = null;
  #turn: Promise<void> = Promise.resolve();
  #isClosed = false;

  /** It is off at first. */
  constructor(port: number, accept: (socket: Socket) => void, reservation: readonly Socket[] = []) {
    this.port = port;
    this.#accept = accept;
    this.#reservation = reservation;
  }

  /**
   * Takes a free port. An idle connection to that port keeps the kernel from giving it to another
   * socket while the listener is off.
   */
  static async onFreePort(accept: (socket: Socket) => void): Promise<SwitchedListener> {
    const server = createServer().listen(0, LOOPBACK);
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const near = createConnection(port, LOOPBACK);
    try {
      const [[far]] = await Promise.all([once(server, 'connection'), once(near, 'connect')]);
      const reservation = [near, far as Socket];
      for (const socket of reservation) socket.on('error', () => undefined);
      return new SwitchedListener(port, accept, reservation);
    } finally {
      server.close();
    }
  }

  /** Connections that are open stay so. */
  set(isOn: boolean): Promise<void> {
    const apply = (): Promise<void> => this.#apply(isOn);
    this.#turn = this.#turn.then(apply, apply);
    return this.#turn;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.set(false);
    for (const socket of this.#reservation) socket.destroy();
  }

  async #apply(isOn: boolean): Promise<void> {
    if (!isOn || this.#isClosed) {
      this.#server?.close();
      this.#server = null;
    } else if (this.#server === null) {
      const server = createServer({ noDelay: true, allowHalfOpen: true }, this.#accept);
      await once(server.listen(this.port, LOOPBACK), 'listening');
      this.#server = server;
    }
  }
}

// The local ports of one node. They stay the same for all of its pods, and accept connections only
// while the current pod does.

import type { Socket } from 'node:net';
import { assert } from '../../../base/errors.ts';
import type { NodePorts } from '../../abilities/servers.ts';
import { LOOPBACK, SwitchedListener } from '../../sandbox/switched-listener.ts';
import type { Address } from '../../types.ts';

export class PodPorts {
  readonly #declared: NodePorts['declared'];
  readonly #listening: () => readonly number[];
  readonly #listeners = new Map<number, SwitchedListener>();

  /** `listening` returns the ports that can be reached now. */
  constructor(declared: NodePorts['declared'], listening: () => readonly number[]) {
    this.#declared = declared;
    this.#listening = listening;
  }

  async open(carry: (socket: Socket, port: number) => void): Promise<void> {
    for (const port of new Set(Object.values(this.#declared)))
      this.#listeners.set(port, await SwitchedListener.onFreePort((socket) => carry(socket, port)));
  }

  endpoint(name: string): Address {
    const listener = this.#listeners.get(this.#portOf(name));
    assert(listener !== undefined, 'the node is attached');
    return { host: LOOPBACK, port: listener.port };
  }

  isListening(name: string): boolean {
    return this.#listening().includes(this.#portOf(name));
  }

  describe(): NodePorts {
    const listening = this.#listening().map((port) => ({ host: '0.0.0.0', port }));
    return { declared: this.#declared, listening };
  }

  /** Call it whenever `listening` may have changed. */
  async update(): Promise<void> {
    const open = this.#listening();
    await Promise.all([...this.#listeners].map(([port, each]) => each.set(open.includes(port))));
  }

  async close(): Promise<void> {
    await Promise.all([...this.#listeners.values()].map((listener) => listener.close()));
  }

  #portOf(name: string): number {
    const port = this.#declared[name];
    assert(port !== undefined, `the pods have the port ${name}`);
    return port;
  }
}

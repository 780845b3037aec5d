// The simulator's half of the TCP device: applies a worker's commands to its process's TCP stack.

import { unreachable } from '../../../base/errors.ts';
import type { ProcessContext } from '../os/types.ts';
import type {
  ListenAddress,
  SocketHandler,
  TcpListener,
  TcpSocket,
  TcpStack,
} from '../tcp/types.ts';
import type { TcpCommand, TcpEvent } from './tcp-protocol.ts';
import type { Device, Emit } from './types.ts';

export function createTcpDevice(context: ProcessContext, emit: Emit<TcpEvent>): Device<TcpCommand> {
  return new TcpDevice(context.tcp, emit);
}

class TcpDevice implements Device<TcpCommand> {
  readonly settings = null;
  readonly #stack: TcpStack;
  readonly #emit: Emit<TcpEvent>;
  readonly #listeners = new Map<number, TcpListener>();
  readonly #sockets = new Map<number, TcpSocket>();
  /** Sockets whose last write waits for room in the send buffer. */
  readonly #blocked = new Set<number>();
  #lastAccepted = 0;

  constructor(stack: TcpStack, emit: Emit<TcpEvent>) {
    this.#stack = stack;
    this.#emit = emit;
  }

  handle(command: TcpCommand, reply: (result: unknown) => void): void {
    if (command.type === 'resolve') {
      reply(this.#stack.names[command.method](command.name));
      return;
    }
    const { id } = command;
    const socket = this.#sockets.get(id);
    switch (command.type) {
      case 'listen':
        reply(this.#listen(id, command.at));
        break;
      case 'connect': {
        const opened = this.#stack.connect(command.to, this.#handler(id), command.localPort);
        if (opened === null) this.#emit({ type: 'outside', id, to: command.to });
        else this.#sockets.set(id, opened);
        break;
      }
      case 'write': {
        const hasRoom = socket?.write(command.bytes, command.confirm);
        if (command.confirm && hasRoom === true) this.#emit({ type: 'written', id });
        else if (command.confirm) this.#blocked.add(id);
        break;
      }
      case 'consumed':
        socket?.consumed(command.count);
        break;
      case 'options':
        socket?.setOptions(command.options);
        break;
      case 'shutdown':
        socket?.shutdown();
        break;
      case 'close':
      case 'reset':
        socket?.[command.type]();
        this.#listeners.get(id)?.close();
        for (const table of [this.#sockets, this.#listeners, this.#blocked]) table.delete(id);
        break;
      default:
        unreachable(command);
    }
  }

  #listen(id: number, at: ListenAddress): number | string {
    const listener = this.#stack.listen(at, (accepted) => {
      const socket = --this.#lastAccepted;
      this.#sockets.set(socket, accepted);
      this.#emit({ type: 'accepted', id, socket, local: accepted.local, remote: accepted.remote });
      return this.#handler(socket);
    });
    if (typeof listener === 'string') return listener;
    this.#listeners.set(id, listener);
    return listener.port;
  }

  #handler(id: number): SocketHandler {
    const emit = this.#emit;
    return {
      connected: () => {
        const { local, remote } = this.#sockets.get(id) as TcpSocket;
        emit({ type: 'connected', id, local, remote });
      },
      data: (bytes) => emit({ type: 'data', id, bytes }),
      drained: () => {
        if (this.#blocked.delete(id)) emit({ type: 'written', id });
      },
      ended: () => emit({ type: 'ended', id }),
      failed: (code) => emit({ type: 'failed', id, code }),
    };
  }
}

// The Unix socket to which each process of a stepped PostgreSQL connects to receive its turns.

import { chmodSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { decodeFrames, FRAME, type Frame } from './frames.ts';

interface Turn {
  readonly pid: number;
  readonly input: Buffer;
  readonly output: Frame[];
  resolve(output: Frame[]): void;
  reject(error: Error): void;
}

export class ControlSocket {
  hasConnected = false;
  readonly #server: Server = createServer((socket) => this.#accept(socket));
  readonly #sockets = new Map<number, Socket>();
  #turn: Turn | null = null;
  #failure: Error | null = null;

  /** `path` must be in a directory that only the server's user can enter. */
  constructor(path: string) {
    this.#server.on('error', (error) => this.fail(error));
    this.#server.listen(path);
    if (this.#server.listening) chmodSync(path, 0o666);
  }

  /** Resolves with the frames of one turn. The last one is `wait`, unless the process has ended. */
  turn(pid: number, input: Buffer): Promise<Frame[]> {
    if (this.#failure !== null) return Promise.reject(this.#failure);
    return new Promise((resolve, reject) => {
      this.#turn = { pid, input, output: [], resolve, reject };
      this.#sockets.get(pid)?.write(input);
    });
  }

  /** Rejects the current turn and all later ones. */
  fail(error: Error): void {
    this.#failure ??= error;
    this.#turn?.reject(error);
    this.#turn = null;
  }

  /** Also ends every process that is waiting for a turn. */
  close(): void {
    this.fail(new Error('PostgreSQL was stopped'));
    this.#server.close();
    for (const socket of this.#sockets.values()) socket.destroy();
  }

  #accept(socket: Socket): void {
    let pid = 0;
    const onFrame = (frame: Frame): void => {
      if (frame.kind === FRAME.hello) {
        pid = frame.first;
        this.hasConnected = true;
        this.#sockets.set(pid, socket);
        if (this.#turn?.pid === pid) socket.write(this.#turn.input);
        return;
      }
      this.#turn?.output.push(frame);
      if (frame.kind === FRAME.wait) this.#finishTurn();
    };
    socket.on('data', decodeFrames(onFrame));
    socket.on('error', () => socket.destroy());
    socket.on('close', () => {
      this.#sockets.delete(pid);
      if (this.#turn?.pid === pid) this.#finishTurn();
      else this.fail(new Error('a process of PostgreSQL was killed from outside the simulation'));
    });
  }

  #finishTurn(): void {
    this.#turn?.resolve(this.#turn.output);
    this.#turn = null;
  }
}

// One incarnation of PostgreSQL in the simulation. Each input and each timer of the server causes a
// step, during which virtual time stands still.

import { constants } from 'node:os';
import type { ClockTimer } from '../../../../base/clock.ts';
import type { ProcessContext, SimProcess } from '../../os/types.ts';
import type { SocketHandler, TcpSocket } from '../../tcp/types.ts';
import type { StepResult } from './lockstep.ts';
import type { RealServer } from './real-server.ts';
import { hasError, watchForReplication } from './wire.ts';

/** The session of an init script, or a clean restart. */
export type SetupStep = Buffer | 'restart';

export class PostgresProcess implements SimProcess {
  readonly #spawn: () => RealServer;
  readonly #context: ProcessContext;
  readonly #port: number;
  /** Received bytes that keep the receive window closed until the next step. */
  readonly #unread = new Map<TcpSocket, number>();
  #server: RealServer;
  #isRestarting = false;
  #afterStep: (() => void) | null;
  #timer: ClockTimer | null = null;
  #isPaused = false;
  #isStepDue = false;

  /** `setup` runs before the server accepts clients. */
  constructor(spawn: () => RealServer, context: ProcessContext, port: number, setup: SetupStep[]) {
    this.#spawn = spawn;
    this.#server = spawn();
    this.#context = context;
    this.#port = port;
    this.#afterStep = this.#initialize.bind(this, setup);
    this.#requestStep();
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    this.#requestStep();
  }

  signal(name: string): void {
    const signal = (constants.signals as Record<string, number>)[name];
    if (signal === undefined || /^SIG(STOP|TSTP)$/.test(name)) {
      this.#context.refused({ what: `the signal ${name} for PostgreSQL` });
      return;
    }
    this.#server.lockstep.signal(signal);
    this.#requestStep();
  }

  kill(): void {
    this.#timer?.cancel();
    this.#server.kill();
  }

  #initialize([session, ...rest]: readonly SetupStep[]): void {
    if (session === undefined) {
      const address = { ip: '0.0.0.0', port: this.#port };
      const listener = this.#context.tcp.listen(address, (socket) => this.#accept(socket));
      if (typeof listener === 'string') this.#context.exited(`${listener} on port ${this.#port}`);
      return;
    }
    if (session === 'restart') {
      this.#isRestarting = true;
      this.#afterStep = this.#initialize.bind(this, rest);
      this.signal('SIGINT');
      return;
    }
    const output: Buffer[] = [];
    const proceed = (): void => {
      if (hasError(Buffer.concat(output))) this.#context.exited('an error in an init script');
      else this.#initialize(rest);
    };
    const connection = this.#server.lockstep.connect({
      address: { ip: '127.0.0.1', port: 0 },
      write: (bytes) => output.push(bytes),
      close: () => {
        this.#afterStep = proceed;
      },
    });
    connection.write(session);
    this.#requestStep();
  }

  #restart(): void {
    this.kill();
    this.#isRestarting = false;
    this.#server = this.#spawn();
    this.#requestStep();
  }

  #accept(socket: TcpSocket): SocketHandler {
    let hasFailed = false;
    const connection = this.#server.lockstep.connect({
      address: socket.remote,
      write: (bytes) => hasFailed || socket.write(bytes),
      setOptions: (options) => socket.setOptions(options),
      close: () => socket.close(),
    });
    const watch = watchForReplication(() =>
      this.#context.refused({ what: 'a replication connection to PostgreSQL' }),
    );
    const ended = (): void => {
      connection.end();
      this.#requestStep();
    };
    this.#requestStep();
    return {
      data: (bytes) => {
        watch(bytes);
        connection.write(bytes);
        this.#unread.set(socket, (this.#unread.get(socket) ?? 0) + bytes.length);
        this.#requestStep();
      },
      ended,
      failed: () => {
        hasFailed = true;
        ended();
      },
    };
  }

  #requestStep(): void {
    if (this.#isPaused || this.#isStepDue) return;
    this.#isStepDue = true;
    const context = this.#context;
    const instant = {
      nowUs: Math.floor(context.now() / 1_000),
      wallUs: Math.max(0, Math.floor(context.wallMs() * 1_000)),
      random: context.random,
    };
    context.waitFor(
      async () =>
        this.#isPaused ? null : this.#server.step(instant).catch((error: Error) => error),
      (result) => {
        this.#isStepDue = false;
        if (result instanceof Error) context.stuck(result.message);
        else if (result !== null) this.#apply(result);
      },
    );
  }

  #apply({ log, refusals, options, sent, closed, hasExited }: StepResult): void {
    const context = this.#context;
    if (log !== '') context.output('stderr', log);
    for (const what of refusals) context.refused({ what });
    for (const [socket, bytes] of this.#unread) socket.consumed(bytes);
    this.#unread.clear();
    for (const [peer, changed] of options) peer.setOptions?.(changed);
    for (const [peer, chunks] of sent) peer.write(Buffer.concat(chunks));
    for (const peer of closed) peer.close();
    if (hasExited) {
      if (this.#isRestarting) this.#restart();
      else context.exited(this.#server.endReason ?? 'exit');
      return;
    }
    this.#timer?.cancel();
    const delayNs = this.#server.lockstep.wakeUs * 1_000 - context.now();
    if (Number.isFinite(delayNs)) this.#timer = context.after(delayNs, () => this.#requestStep());
    if (this.#isRestarting) return;
    const next = this.#afterStep;
    this.#afterStep = null;
    next?.();
  }
}

// Stands in for the worker of the package thread-stream (versions 2 to 4): reads log lines from its
// shared buffer, and writes them to the transport.

import { type Internal, load } from '../internals.ts';
import type { Kernel } from '../kernel.ts';
import type { ThreadGlobals, TransportScope } from './scope.ts';

const { EventEmitter }: typeof import('node:events') = load('events');
const { AsyncResource }: typeof import('node:async_hooks') = load('async_hooks');

/** The indexes of the two positions in `stateBuf`. */
const POSITION = { written: 4, read: 8 } as const;
const END = -1;

export interface TransportData {
  /** The URL of the transport's module. */
  readonly filename: string;
  readonly dataBuf: SharedArrayBuffer;
  readonly stateBuf: SharedArrayBuffer;
  readonly workerData: unknown;
}

export class TransportWorker extends EventEmitter {
  readonly #kernel: Kernel;
  readonly #state: Int32Array;
  readonly #data: Buffer;
  readonly #decoder = new (load('string_decoder').StringDecoder)();
  readonly #port: Internal;
  readonly #program = new AsyncResource('WORKER');
  readonly #transport: InstanceType<typeof AsyncResource>;
  #destination: Internal = null;
  /** The text that arrived while the transport was loading. */
  #backlog = '';
  #hasExited = false;

  constructor(kernel: Kernel, scope: TransportScope, data: TransportData, transfer: Internal) {
    super();
    this.#kernel = kernel;
    this.#state = new Int32Array(data.stateBuf);
    this.#data = Buffer.from(data.dataBuf);
    const options = structuredClone(data.workerData, { transfer });
    const { port1, port2 }: Internal = new MessageChannel();
    port2.ref = () => port2;
    port2.postMessage = (message: object) => this.#emitLater('message', message);
    this.#port = port1;
    const globals: ThreadGlobals = {
      parentPort: port2,
      workerData: { ...data, workerData: options },
    };
    this.#transport = scope.run(globals, () => new AsyncResource('WORKER'));
    this.ref();
    this.#inTransport(() =>
      kernel.later(0, () => this.#start(data.filename, options).catch(this.#fail)),
    );
  }

  /** Empties the buffer at once, so that the program never has to wait for the transport. */
  read(): void {
    const from = Atomics.load(this.#state, POSITION.read);
    const to = Atomics.load(this.#state, POSITION.written);
    if (from === to) return;
    Atomics.store(this.#state, POSITION.read, to);
    if (to !== END) this.#backlog += this.#decoder.write(this.#data.subarray(from, to));
    if (this.#destination !== null) this.#inTransport(() => this.#write());
    // The transport will never load, and these lines may explain the exit.
    else if (to === END && (process as Internal)._exiting)
      this.#kernel.output('stderr', Buffer.from(this.#backlog));
  }

  postMessage(message: Internal, transfer?: unknown): void {
    const isFlush = message?.code === 'FLUSH' && message.context === 'thread-stream';
    this.#inTransport(() =>
      isFlush ? this.#flush(message).catch(this.#fail) : this.#port.postMessage(message, transfer),
    );
  }

  ref(): void {
    this.#kernel.keepAlive(this, !this.#hasExited);
  }

  unref(): void {
    this.#kernel.keepAlive(this, false);
  }

  async terminate(): Promise<void> {
    this.#exit(1);
  }

  async #start(url: string, options: unknown): Promise<void> {
    let build = await importModule(url);
    // A compiled ES module has two levels of default exports.
    for (let level = 0; level < 2 && typeof build === 'object'; level++) build = build.default;
    const destination = await build(options);
    destination.on('error', this.#fail);
    destination.on('close', () => this.#exit(0));
    this.#destination = destination;
    this.#emitLater('message', { code: 'READY' });
    this.#write();
  }

  #write(): void {
    const text = this.#backlog;
    this.#backlog = '';
    if (text !== '') this.#destination.write(text);
    if (this.#state[POSITION.read] === END) this.#destination.end();
  }

  async #flush(request: object): Promise<void> {
    const destination = this.#destination;
    if (destination.flush?.length > 0)
      await load('util').promisify(destination.flush).call(destination);
    else await (destination.flush ?? destination.flushSync)?.call(destination);
    this.#emitLater('message', { ...request, code: 'FLUSHED' });
  }

  #inTransport(run: () => unknown): void {
    try {
      if (!this.#hasExited) this.#transport.runInAsyncScope(run);
    } catch (error) {
      this.#fail(error);
    }
  }

  readonly #fail = (err: unknown): void => this.#emitLater('message', { code: 'ERROR', err });

  #exit(code: number): void {
    if (this.#hasExited) return;
    this.#hasExited = true;
    this.unref();
    this.#emitLater('exit', code);
  }

  #emitLater(event: string, value: unknown): void {
    this.#program.runInAsyncScope(() => this.#kernel.later(0, () => this.emit(event, value)));
  }
}

/** Compiles the `import()` at run time, so that Ordeal's bundler leaves it alone. */
function importModule(url: string): Promise<Internal> {
  const importer = new (load('module'))('');
  importer._compile('module.exports = (url) => import(url)', process.execPath);
  return importer.exports(url);
}

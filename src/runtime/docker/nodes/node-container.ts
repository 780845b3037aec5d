// A node's own container through its lives: started, killed, paused, watched. The engine's view of
// it is the truth.

import type Docker from 'dockerode';
import { createRealClock } from '../../../base/clock.ts';
import { InputError, messageOf } from '../../../base/errors.ts';
import type { MetricValues } from '../../../node/types.ts';
import type { Shutdown } from '../../abilities/processes.ts';
import { withDeadline } from '../../host/with-deadline.ts';
import type { ControlGroup } from '../../host/with-pressure.ts';
import type { DataFile } from '../../observation/data-files.ts';
import { type NodeLog, quoteLog } from '../../observation/node-log.ts';
import type { NodeState } from '../../types.ts';
import { readContainerFile } from '../containers/container-file.ts';
import { containerGroup } from '../containers/container-group.ts';
import { containerMetrics } from '../containers/container-metrics.ts';
import { freeze } from '../containers/freeze.ts';
import { canMarkOutput, isShellCommand, runInside } from '../containers/run-inside.ts';
import { createTerminalDecoder } from '../containers/terminal-output.ts';
import { waitForExit } from '../containers/wait-for-exit.ts';
import { attach } from '../engine/attach.ts';
import { createDemultiplexer } from '../engine/demultiplex.ts';
import { call } from '../engine/engine.ts';
import { statusOf } from '../engine/engine-errors.ts';
import type { Resources } from '../engine/resources.ts';
import { containerDataFiles, containerMayStoreData } from '../storage/container-data.ts';

interface End {
  /** Whether it is what a kill of ours looks like. */
  readonly looksKilled: boolean;
  readonly code: number;
  readonly reason: string;
}

interface Life {
  /** What we asked of it, or are about to; null where nobody wants it to end. */
  asked: 'to die' | 'to end' | null;
  /** The result of the last poll. A pause replaces the object, to discard a poll in progress too. */
  polled: { state?: NodeState };
  /** Settles when the process has ended; null where the engine could not say how. */
  readonly ended: Promise<End | null>;
}

/** An engine that hangs must not hang us. */
const ACT_DEADLINE_MS = 60_000;
/** The engine may report an exit before it has delivered the last output. */
const LAST_OUTPUT_MS = 200;
const EXIT_AFTER_OUTPUT_MS = 500;
const NOTICE_MS = 5_000;
const SIGKILL_EXIT_CODE = 128 + 9;

export interface NodeContainerOptions {
  /** Called when a life ends that nobody ended, with the reason and the exit code. */
  readonly onExit: (reason: string, code: number) => void;
  /** Called when its exit or its output can no longer be observed. */
  readonly onLost: (reason: string) => void;
  /** Null where it may take all there is. */
  readonly memoryBytes: number | null;
  /** The engine does not multiplex the output of a terminal. */
  readonly hasTerminal?: boolean;
}

export class NodeContainer {
  readonly #id: string;
  readonly #container: Docker.Container;
  readonly #log: NodeLog;
  readonly #options: NodeContainerOptions;
  #life: Life | null = null;
  #exitCode: number | null = null;
  #isRemoved = false;
  #outputEnded: Promise<unknown> = Promise.resolve();
  #canMarkOutput: boolean | undefined;

  constructor(
    id: string,
    container: Docker.Container,
    log: NodeLog,
    options: NodeContainerOptions,
  ) {
    this.#id = id;
    this.#container = container;
    this.#log = log;
    this.#options = options;
  }

  get isUp(): boolean {
    return this.#life !== null;
  }

  /** Null unless it has exited. */
  get exitCode(): number | null {
    return this.isUp ? null : this.#exitCode;
  }

  get controlGroup(): ControlGroup {
    return containerGroup(this.#container, this.#options.memoryBytes);
  }

  /** What the engine calls it. */
  get containerId(): string {
    return this.#container.id;
  }

  /** Whether it is down; waits for the engine, which learns of that last. */
  async hasJustEnded(): Promise<boolean> {
    if (this.#life === null) return true;
    return withDeadline(this.#life.ended, NOTICE_MS, '').then(
      () => true,
      () => false,
    );
  }

  /** Calls back if this incarnation ends by a SIGKILL that neither a request nor its memory explains. */
  onUnexplainedKill(callback: () => void): void {
    const life = this.#life;
    void life?.ended.then((end) => {
      if (life.asked === null && end?.looksKilled) callback();
    });
  }

  /** Starts a new life, unless there is one. */
  async start(resources: Resources): Promise<void> {
    if (this.#life !== null) return;
    const what = `starting ${this.#id}`;
    await call(what, this.#attachLog());
    const starting = resources.track(() => this.#container.start());
    await call(what, starting).catch(rejectWithoutProgram);
    const life: Life = { asked: null, polled: {}, ended: this.#waitForEnd() };
    this.#life = life;
    void this.#outputEnded.then(() => this.#checkOutputEnd(life));
    void life.ended.then((end) => {
      this.#exitCode = end?.code ?? null;
      // Without an answer from the engine, it may still be running.
      if (this.#life === life && (end !== null || this.#isRemoved)) this.#life = null;
      // A crash in the very moment of a kill is still a crash.
      const isExpected = life.asked === 'to end' || (life.asked === 'to die' && end?.looksKilled);
      if (end !== null && isExpected !== true) this.#options.onExit(end.reason, end.code);
    });
  }

  /** Ends its life at once; resolves when the process is gone. */
  async kill(): Promise<void> {
    const life = this.#life;
    if (life === null) return;
    life.asked = 'to die';
    try {
      await withDeadline(this.#container.kill(), ACT_DEADLINE_MS, 'the request');
    } catch (error) {
      // 409: it ended by itself in the meantime.
      if (statusOf(error) !== 409) await call(`killing ${this.#id}`, Promise.reject(error));
    }
    await call(`killing ${this.#id}`, life.ended);
  }

  /** A file of it, also while it is down; null where there is none. */
  readFile(path: string): Promise<string | null> {
    return call(`reading ${path} of ${this.#id}`, readContainerFile(this.#container, path));
  }

  /** See `containerDataFiles`. */
  dataFiles(seen: Set<string>): AsyncIterable<DataFile> {
    return containerDataFiles(this.#container, seen);
  }

  mayStoreData(provided: readonly string[]): Promise<boolean> {
    return containerMayStoreData(this.#container, provided);
  }

  /** Sends its stop signal, and has the engine kill it after `graceMs`. Null if it was down. */
  async terminate(graceMs: number): Promise<Shutdown | null> {
    const life = this.#life;
    if (life === null) return null;
    const clock = createRealClock();
    const start = clock.now();
    life.asked = 'to end';
    const seconds = Math.ceil(graceMs / 1_000);
    const what = `stopping ${this.#id}`;
    const stopped = this.#container.stop({ t: seconds }).catch((error: unknown) => {
      // 304: it has just exited by itself, which must still be reported.
      if (statusOf(error) !== 304) throw error;
      life.asked = null;
    });
    await call(what, stopped, graceMs + ACT_DEADLINE_MS);
    const end = await call(what, life.ended);
    if (end === null || life.asked === null) return null;
    // An entrypoint script that kills its own child also exits with this code, but earlier.
    const isKilled = end.looksKilled && clock.now() - start >= seconds * 1e9;
    return { killedAfterMs: isKilled ? seconds * 1_000 : null };
  }

  async pause(): Promise<void> {
    await this.#act('pausing', 'running', () => freeze(this.#container));
    if (this.#life !== null) this.#life.polled = {};
  }

  async resume(): Promise<void> {
    await this.#act('resuming', 'paused', () => this.#container.unpause());
  }

  /** Inspecting is expensive, so polls reuse `running` and `down` until a fault, exit or start. */
  async state(isPoll = false): Promise<NodeState> {
    const life = this.#life;
    if (isPoll && life === null) return { status: 'down', life: null };
    if (!isPoll || life === null || life.asked !== null) return this.#inspect();
    const { polled } = life;
    if (polled.state?.status !== 'running') polled.state = await this.#inspect();
    return polled.state;
  }

  async #inspect(): Promise<NodeState> {
    const asked = call(`inspecting ${this.#id}`, this.#container.inspect());
    const found = await asked.catch((cause) => {
      // A node that comes back with other arguments has no container until the next one is made.
      if (this.#isRemoved) return null;
      throw cause;
    });
    if (!found?.State.Running) return { status: 'down', life: null };
    const { State: state } = found;
    return { status: state.Paused ? 'paused' : 'running', life: state.StartedAt };
  }

  /**
   * Acts only on a node in the state `from`, so that acting twice, or on a node that is down, does
   * nothing.
   */
  async #act(
    what: string,
    from: NodeState['status'],
    request: () => Promise<unknown>,
  ): Promise<void> {
    try {
      await withDeadline(request(), ACT_DEADLINE_MS, 'the request');
    } catch (error) {
      // The engine's refusals differ by version; what counts is whether there was anything to do.
      const refused = [304, 409, 500].includes(statusOf(error) ?? 0);
      if (refused && (await this.state()).status !== from) return;
      await call(`${what} ${this.#id}`, Promise.reject(error));
    }
  }

  async #attachLog(): Promise<void> {
    const stream = await attach(this.#container, { stdin: false });
    stream.on('data', this.#createLogWriter());
    stream.on('error', (error) => this.#log.note('log-lost', messageOf(error)));
    stream.on('end', () => stream.destroy());
    this.#outputEnded = new Promise((resolve) => stream.once('close', resolve));
  }

  #createLogWriter(): (chunk: Buffer) => void {
    if (this.#options.hasTerminal) {
      const decode = createTerminalDecoder();
      return (chunk) => this.#log.write(decode(chunk));
    }
    const decoder = new TextDecoder();
    return createDemultiplexer((_, content) =>
      this.#log.write(decoder.decode(content, { stream: true })),
    );
  }

  /** A log that ends before its process may lack a failed assertion. */
  async #checkOutputEnd(life: Life): Promise<void> {
    if (life.asked !== null) return;
    await withDeadline(life.ended, EXIT_AFTER_OUTPUT_MS, '').catch(() => undefined);
    if (this.#life !== life) return;
    const state = await this.state().catch(() => null);
    if (state?.status === 'down' || this.#life !== life) return;
    this.#options.onLost('its log stream was closed while it ran');
  }

  async #waitForEnd(): Promise<End | null> {
    try {
      const state = await waitForExit(this.#container);
      await withDeadline(this.#outputEnded, LAST_OUTPUT_MS, '').catch(() => undefined);
      const asked = this.#life?.asked;
      const isStopping =
        asked === 'to end' || (asked === 'to die' && state.ExitCode === SIGKILL_EXIT_CODE);
      this.#log.reportEnd({ code: state.ExitCode, signal: null, isStopping });
      return {
        code: state.ExitCode,
        looksKilled: state.ExitCode === SIGKILL_EXIT_CODE && !state.OOMKilled,
        reason: this.#describeEnd(state.ExitCode, state.OOMKilled),
      };
    } catch (error) {
      if (!this.#isRemoved)
        this.#options.onLost(`its exit cannot be observed: ${messageOf(error)}`);
      return null;
    }
  }

  /** One line; the caller makes the node's own words safe to show. */
  #describeEnd(code: number, outOfMemory: boolean): string {
    const words = quoteLog(this.#log);
    if (outOfMemory) {
      const { memoryBytes } = this.#options;
      const limit = memoryBytes === null ? '' : ` (limit ${memoryBytes / 1024 ** 2} MB)`;
      return `ran out of memory${limit}; ${words}`;
    }
    if (code > 128 && code < 160) return `terminated by signal ${code - 128}; ${words}`;
    return `exited with code ${code}; ${words}`;
  }

  /** See `Servers.execute`. `isVerified` is false if cut output could have gone unnoticed. */
  async execute(
    argv: readonly string[],
    signal: AbortSignal,
    onStderr?: (text: string) => void,
  ): Promise<{ stdout: string; isVerified: boolean }> {
    if (!isShellCommand(argv)) this.#canMarkOutput ??= await canMarkOutput(this.#container, signal);
    const isVerified = isShellCommand(argv) || this.#canMarkOutput === true;
    const stdout = await runInside(this.#container, argv, signal, onStderr, isVerified);
    return { stdout, isVerified };
  }

  /** What the engine measures of it, and of another container; empty where it is down. */
  async metrics(other: Docker.Container): Promise<MetricValues> {
    return this.isUp ? containerMetrics([this.#container, other]) : {};
  }

  /** Removes it, to be made anew under its name. */
  async remove(): Promise<void> {
    if (this.#isRemoved) return;
    this.#isRemoved = true;
    await call(`removing ${this.#id}`, this.#container.remove({ force: true }));
  }
}

/** Of many texts that engines have for it, all name the program. */
function rejectWithoutProgram(cause: unknown): never {
  const text = messageOf(cause);
  const [, program] =
    /exec: "([^"]+)": (?:executable file not found|.*no such file)/.exec(text) ?? [];
  if (program === undefined) throw cause;
  throw new InputError({
    message: `the image does not contain ${program}`,
    hint: 'check that the image is for this database; inspect its contents with docker run --entrypoint',
  });
}

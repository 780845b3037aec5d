// One incarnation of a simulated Maelstrom program: messages become lines on its stdin, and the
// lines on its stdout become messages.

import type { Clock } from '../../../base/clock.ts';
import { NodeError } from '../../../base/errors.ts';
import { createLineSplitter } from '../../../node/line-splitter.ts';
import type { Body, Message, NodeId } from '../../../node/types.ts';
import type { Reply } from '../../abilities/messages.ts';
import { ClientLinks } from '../../links/client-links.ts';
import { type MessageIds, PendingRequests } from '../../links/pending-requests.ts';
import type { LineChecker } from '../../process/line-checker.ts';
import { HARNESS, type MessageCounter } from '../../stdio/message-counter.ts';
import type { SpeakerProtocol, WrittenMessage } from '../../stdio/speaker-protocol.ts';
import { StartHold } from '../../stdio/start-hold.ts';
import type { SimEvent } from '../event-queue.ts';
import type { Life } from '../life.ts';
import type { NodeProcess } from '../nodejs/types.ts';
import { ProcessLog } from '../os/process-log.ts';
import type { ProcessParts, RunningProcess } from '../os/running-process.ts';
import { durationNs } from '../scheduler.ts';
import type { LifeParts } from '../sim-life.ts';
import type { SimNode } from '../sim-node.ts';
import { sendToService } from './services.ts';

/** Virtual time. Both limits are those of the process runtime. */
const INIT_TIMEOUT_MS = 20_000;
const GRACE_MS = 10_000;

export type ProcessHooks = Pick<ProcessParts, 'random' | 'wallMs' | 'output' | 'exited' | 'stuck'>;

export interface SpeakerParts extends LifeParts {
  readonly node: SimNode;
  readonly nodes: readonly NodeId[];
  readonly clock: Clock;
  readonly protocol: SpeakerProtocol;
  readonly lines: LineChecker;
  readonly counter: MessageCounter;
  readonly messageIds: MessageIds;
  spawn(hooks: ProcessHooks): RunningProcess<NodeProcess>;
  stuck(reason: string): void;
}

export class SpeakerLife implements Life {
  readonly name: string;
  ended = false;
  paused = false;
  startHint = 'the node must reply to init with init_ok, and keep reading stdin';
  readonly #parts: SpeakerParts;
  readonly #log: ProcessLog;
  readonly #control: PendingRequests;
  readonly #startHold: StartHold;
  readonly #held: SimEvent[] = [];
  #running: RunningProcess<NodeProcess> | null = null;
  /** Requests of clients that wait for the reply to `init`; null afterwards. */
  #early: Message[] | null = [];
  #isLeaving = false;
  #isStuck = false;

  constructor(number: number, parts: SpeakerParts) {
    this.name = `${parts.node.id}#${number}`;
    this.#parts = parts;
    this.#log = new ProcessLog(parts.node.id, parts.world);
    this.#control = new PendingRequests(parts.clock, parts.messageIds);
    this.#startHold = new StartHold(parts.clock);
  }

  start(started: () => void): void {
    const { spawn, random, wall, failed, stuck } = this.#parts;
    const stdout = createLineSplitter((line) => this.#read(line));
    this.#running = spawn({
      random,
      wallMs: wall,
      output: (stream, text) =>
        stream === 'stdout' ? stdout(text) : this.#log.output(stream, text),
      exited: (reason) => {
        const described = this.#log.describeExit(reason);
        this.#log.reportEnd(reason, { isStopping: this.#isLeaving });
        if (this.#isLeaving) this.#stop();
        else failed(this, described);
      },
      stuck: (reason) => {
        this.#isStuck = true;
        stuck(reason);
        // The run must begin in order to end as `unknown`.
        started();
      },
    });
    void this.#initialize().then(started, (error: Error) => {
      if (error instanceof NodeError) this.startHint = error.hint ?? this.startHint;
      if (!this.#isStuck) failed(this, error.message);
    });
  }

  hold(event: SimEvent): boolean {
    if (this.paused) this.#held.push(event);
    return this.paused;
  }

  receive(message: Message): void {
    const { nodes } = this.#parts;
    if (nodes.includes(message.src) && this.#startHold.keep(() => this.#write(message))) return;
    if (this.#early !== null && ClientLinks.isClient(message.src)) this.#early.push(message);
    else this.#write(message);
  }

  pause(): void {
    this.paused = true;
    this.#running?.process.pause();
  }

  resume(): void {
    this.paused = false;
    this.#running?.process.resume();
    for (const event of this.#held.splice(0)) {
      if (!event.cancelled) this.#parts.world.scheduler.after(0, event);
    }
  }

  /** Sends SIGTERM, and kills the program if it does not end in time. */
  async terminate(): Promise<void> {
    const { clock, node } = this.#parts;
    this.#isLeaving = true;
    this.#running?.process.signal('SIGTERM');
    this.resume();
    const timer = clock.setTimer(GRACE_MS, () => this.#stop());
    await new Promise((resolve) => node.onDown.add(resolve));
    timer.cancel();
  }

  end(): void {
    this.ended = true;
    this.#running?.end();
    this.#control.fail('the node is down');
  }

  #stop(): void {
    const { node } = this.#parts;
    node.kill(`${node.id} was stopped`);
  }

  async #initialize(): Promise<void> {
    const { node, nodes, protocol } = this.#parts;
    const init = { type: 'init', node_id: node.id, node_ids: nodes };
    const reply = await this.#ask(init, INIT_TIMEOUT_MS);
    if (reply.kind !== 'reply') {
      const hint = `last log line: ${this.#log.recent.lastLine() || 'none'}`;
      throw new NodeError({ message: reply.reason, hint });
    }
    const greeted = protocol.greet(node.id, (body, timeoutMs) => this.#ask(body, timeoutMs));
    for (const message of this.#early ?? []) this.#write(message);
    this.#early = null;
    await greeted;
  }

  /** The harness's messages bypass the network and its faults. */
  #ask(request: Body, timeoutMs: number): Promise<Reply> {
    return this.#control.request(request, timeoutMs, (body) => {
      const message = { src: HARNESS, dest: this.#parts.node.id, body };
      this.#count(message);
      this.#write(message);
    });
  }

  #count(message: Message): void {
    const tally = this.#parts.counter.tallyOf(message);
    tally.sent++;
    tally.received++;
  }

  #write(message: Message | WrittenMessage): void {
    const line = 'line' in message ? message.line : JSON.stringify(message);
    this.#running?.process.writeInput(`${this.#parts.protocol.lineFor(message, line)}\n`);
  }

  #read(line: string): void {
    const { node, world, lines } = this.#parts;
    const message = lines.check(node.id, line, {
      note: (event, text) => world.writeLog?.(node.id, event, { text }),
    });
    if (message === null) return;
    this.#startHold.release();
    if (world.events.isWatched) world.events.happened(node.id, 'sends', message.body.type);
    this.#route({ ...message, line });
  }

  #route(message: WrittenMessage): void {
    const { node: sender, world, protocol, send } = this.#parts;
    const toClient = (reply: WrittenMessage): void =>
      send({ ...reply, body: protocol.replyIn(reply, reply.line) });
    if (message.dest === HARNESS) {
      this.#count(message);
      this.#control.accept(message.body);
    } else if (ClientLinks.isClient(message.dest)) toClient(message);
    else if (!sendToService(message, { world, protocol, sender, toClient })) {
      send(message, durationNs(protocol.latencyMs(message)));
    }
  }
}

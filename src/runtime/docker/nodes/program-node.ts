// One node that is a program of ours: its sandbox, its own container, its clock, and the way to it.

import { basename, dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '../../../base/clock.ts';
import { hostMonotonicMs, sleep } from '../../../base/clock.ts';
import { messageOf, NodeError } from '../../../base/errors.ts';
import type { JsonObject } from '../../../base/json.ts';
import { START_WITHIN_HINT } from '../../../base/start-limit.ts';
import { clip, sanitize } from '../../../base/text.ts';
import type { HostConfig } from '../../../node/host.ts';
import type { Body, MetricValues } from '../../../node/types.ts';
import type { ClockOffset, ClockState } from '../../abilities/clocks.ts';
import type { Launch } from '../../abilities/launches.ts';
import type { Connection } from '../../abilities/messages.ts';
import type { LaunchTable } from '../../deployment/launch-table.ts';
import type { ControlGroup } from '../../host/with-pressure.ts';
import type { MessageIds } from '../../links/pending-requests.ts';
import type { DataFile } from '../../observation/data-files.ts';
import type { NodeLog } from '../../observation/node-log.ts';
import { wallMsOf } from '../../sandbox/tunnel/tunnel.ts';
import type { NodeState } from '../../types.ts';
import { NodeClockControl } from '../clocks/node-clock.ts';
import { createContainer } from '../containers/create-container.ts';
import { call, type Engine } from '../engine/engine.ts';
import type { Resources } from '../engine/resources.ts';
import { packTar } from '../engine/tar.ts';
import { PROGRAM_PATH, STORAGE_PATH } from '../images/node-image.ts';
import { openTcpConnection } from '../network/tcp-connection.ts';
import type { ClusterNode } from './cluster-node.ts';
import { NODE_MEMORY_BYTES, NODE_PORT, type NodePlace, nodeSpec } from './container-specs.ts';
import { NodeContainer } from './node-container.ts';
import { createSandbox, type Sandbox } from './sandbox.ts';

export interface ProgramNodeParts {
  readonly engine: Engine;
  readonly resources: Resources;
  readonly place: NodePlace;
  readonly config: HostConfig;
  readonly launches: LaunchTable;
  /** What `config.program` is to hold; null where there is no such file. */
  readonly program: string | null;
  readonly log: NodeLog;
  readonly clock: Clock;
  readonly messageIds: MessageIds;
  readonly startWithinMs: number | undefined;
  readonly onExit: (reason: string) => void;
  readonly onLost: (reason: string) => void;
}

const READY_TIMEOUT_MS = 20_000;
/** How long it may take to end by itself. */
const GRACE_MS = 10_000;
const READY_PAUSE_MS = 10;
const CONNECT_TIMEOUT_MS = 1_000;
const CONTROL_TIMEOUT_MS = 1_000;
const CONTROL_CLIENT = 'ordeal';

export class ProgramNode implements ClusterNode {
  readonly #parts: ProgramNodeParts;
  #container: NodeContainer;
  /** The launch for which the container was created. */
  #launch: Launch;
  readonly #clockControl: NodeClockControl;
  readonly sandbox: Sandbox;
  readonly log: NodeLog;
  #control: Connection | null = null;
  #paused = false;
  /** Its clock may still be as it was before it was started or went on. */
  #isSettling = false;

  constructor(parts: ProgramNodeParts, sandbox: Sandbox, container: NodeContainer) {
    this.#parts = parts;
    this.#container = container;
    this.#launch = parts.launches.next(parts.place.id);
    this.sandbox = sandbox;
    this.log = parts.log;
    this.#clockControl = new NodeClockControl({
      id: parts.place.id,
      clock: parts.clock,
      wallMs: () => wallMsOf(parts.place.tunnel),
      agent: sandbox.agent,
      faketime: parts.place.image.facilities.found.faketime.works,
      ask: (body) => this.#ask(body),
    });
  }

  get id(): string {
    return this.#parts.place.id;
  }

  get controlGroup(): ControlGroup {
    return this.#container.controlGroup;
  }

  get facts(): JsonObject {
    const { host, port } = this.sandbox.wayTo(NODE_PORT);
    return { reachedAt: `${host}:${port}` };
  }

  connect(client: string): Promise<Connection> {
    return openTcpConnection({
      client,
      node: this.id,
      address: this.sandbox.wayTo(NODE_PORT),
      clock: this.#parts.clock,
      messageIds: this.#parts.messageIds,
      connectTimeoutMs: CONNECT_TIMEOUT_MS,
    });
  }

  /** Starts a life, unless there is one, and waits until it answers. */
  async start(): Promise<void> {
    if (this.#container.isUp) return;
    this.#paused = false;
    this.log.beginIncarnation();
    await this.#settle(async () => {
      await this.#applyLaunch();
      await this.#clockControl.beforeStart();
      await this.#container.start(this.#parts.resources);
      await this.#answers();
    });
  }

  /** A container's command is fixed, so another launch needs a new one. The volume stays. */
  async #applyLaunch(): Promise<void> {
    const launch = this.#parts.launches.next(this.id);
    if (!isDeepStrictEqual(launch, this.#launch)) {
      await this.#container.remove();
      this.#container = await makeContainer(this.#parts, launch);
      this.#launch = launch;
    }
    this.#parts.launches.started(this.id, launch);
  }

  async #settle(comeBack: () => Promise<void>): Promise<void> {
    this.#isSettling = true;
    try {
      await comeBack();
      await this.#clockControl.enforce();
    } finally {
      this.#isSettling = false;
    }
  }

  async kill(): Promise<void> {
    await this.#container.kill();
    this.#control?.close();
    this.#control = null;
  }

  async terminate(): Promise<null> {
    await this.#container.terminate(GRACE_MS);
    this.#control?.close();
    this.#control = null;
    return null;
  }

  pause(): Promise<void> {
    this.#paused = true;
    return this.#container.pause();
  }

  resume(): Promise<void> {
    return this.#settle(async () => {
      await this.#container.resume();
      this.#paused = false;
    });
  }

  state(isPoll?: boolean): Promise<NodeState> {
    return this.#container.state(isPoll);
  }

  setClock(state: ClockState): Promise<void> {
    return this.#clockControl.set(state);
  }

  async clockOffset(): Promise<ClockOffset | null> {
    return this.#isSettling ? null : this.#clockControl.measure();
  }

  async metrics(): Promise<MetricValues | null> {
    const measured = this.#container.metrics(this.sandbox.container);
    const body = await this.#ask({ type: 'ordeal_metrics' });
    return { ...(await measured), ...(body?.['values'] as MetricValues | undefined) };
  }

  readStored(name: string): Promise<string | null> {
    return this.#container.readFile(`${STORAGE_PATH}/${name}`);
  }

  async *dataFiles(): AsyncIterable<DataFile> {
    await this.kill();
    yield* this.#container.dataFiles(new Set());
  }

  /** Stops talking to it; its containers are removed and its log is closed elsewhere. */
  close(): void {
    this.#control?.close();
    this.sandbox.agent.close();
  }

  async #answers(): Promise<void> {
    const { startWithinMs = READY_TIMEOUT_MS } = this.#parts;
    const deadline = hostMonotonicMs() + startWithinMs;
    for (;;) {
      try {
        this.#control = await this.connect(CONTROL_CLIENT);
        return;
      } catch (error) {
        if (this.#container.isUp && hostMonotonicMs() < deadline) {
          await sleep(this.#parts.clock, READY_PAUSE_MS);
          continue;
        }
        const words = clip(sanitize(this.log.lastLine()), 300) || 'none';
        const waited = `; waited ${startWithinMs / 1_000} s; ${START_WITHIN_HINT}`;
        throw new NodeError({
          message: `${this.id} did not start: ${messageOf(error)}`,
          hint: `last log line: ${words}${this.#container.isUp ? waited : ''}`,
          cause: error,
        });
      }
    }
  }

  /** Asks the node's host; null where it does not answer in time. */
  async #ask(body: Body): Promise<Body | null> {
    // A frozen node would let every question time out.
    if (!this.#container.isUp || this.#paused) return null;
    const first = await this.#control?.request(body, CONTROL_TIMEOUT_MS);
    if (first?.kind === 'reply') return first.body;
    if (first?.kind === 'no-reply') return null;
    try {
      this.#control = await this.connect(CONTROL_CLIENT);
    } catch {
      return null;
    }
    const second = await this.#control.request(body, CONTROL_TIMEOUT_MS);
    return second.kind === 'reply' ? second.body : null;
  }
}

/** Makes a node's two containers and starts its sandbox; its first life is not begun. */
export async function createProgramNode(parts: ProgramNodeParts): Promise<ProgramNode> {
  const { engine, resources, place, launches } = parts;
  const sandbox = await createSandbox(engine, resources, place);
  const [container] = await Promise.all([
    makeContainer(parts, launches.next(place.id)),
    sandbox.start(resources, { hasHandshake: true }),
  ]);
  return new ProgramNode(parts, sandbox, container);
}

async function makeContainer(parts: ProgramNodeParts, launch: Launch): Promise<NodeContainer> {
  const { engine, resources, place, program } = parts;
  const what = `creating ${place.id}`;
  const container = await call(
    what,
    resources.make('container', place.containerName, () =>
      createContainer(engine, nodeSpec(place, { ...parts.config, ...launch })),
    ),
  );
  if (program !== null) {
    const path = basename(PROGRAM_PATH);
    const archive = packTar([{ kind: 'text', path, mode: 0o644, content: program }]);
    await call(what, container.putArchive(archive, { path: dirname(PROGRAM_PATH) }));
  }
  return new NodeContainer(place.id, container, parts.log, {
    onExit: parts.onExit,
    onLost: parts.onLost,
    memoryBytes: NODE_MEMORY_BYTES,
  });
}

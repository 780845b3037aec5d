// Sets the clock of a server in containers, and traces its functions. Each container has a sidecar,
// whose agent sees only that container's processes and ends with them. Settings outlive both.

import { readFile } from 'node:fs/promises';
import type Docker from 'dockerode';
import type { ClockSetting } from '../../abilities/clocks.ts';
import type { TraceRule, TraceStatus } from '../../abilities/functions.ts';
import type { ClockPatch } from '../../clocks/server-clocks.ts';
import { isRight } from '../../clocks/wrong-clocks.ts';
import type { Agent } from '../../sandbox/agent.ts';
import { mergeStatuses } from '../../sandbox/tracing/merge-statuses.ts';
import type { NodeTracing, TracedNode } from '../../sandbox/tracing/protocol.ts';
import type { ClusterSpec } from '../../types.ts';
import { call, type Engine } from '../engine/engine.ts';
import type { Resources } from '../engine/resources.ts';
import { attachAgent } from './attach-agent.ts';
import { type NodePlace, sidecarSpec, TRACER_DIRECTORY } from './container-specs.ts';
import type { NodeContainer } from './node-container.ts';

export interface SidecarParts {
  readonly engine: Engine;
  readonly resources: Resources;
  readonly place: NodePlace;
  /** Only if the plan traces functions. */
  readonly tracing?: NodeTracing | undefined;
  readonly spec: Pick<ClusterSpec, 'mayDelayClockFaults'>;
}

export class ServerSidecars implements ClockPatch, TracedNode {
  readonly #parts: SidecarParts;
  readonly #agents = new Map<NodeContainer, Promise<Agent>>();
  readonly #attached: Agent[] = [];
  /** Since the last rule other than null, also of the agents that have ended. */
  readonly #statuses = new Map<Agent, TraceStatus>();
  #setting: ClockSetting | null = null;
  #rule: TraceRule | null = null;
  /** From a rule until its release is complete. */
  #isTracing = false;
  #made = 0;
  /** The containers whose current incarnation has no sidecar yet. */
  readonly #deferred = new Set<NodeContainer>();

  constructor(parts: SidecarParts) {
    this.#parts = parts;
  }

  /** Starts a server's container and its sidecar. Resolves once the clock and the rule apply. */
  async start(server: NodeContainer): Promise<void> {
    const { resources, spec, tracing } = this.#parts;
    const mayDefer = spec.mayDelayClockFaults && tracing === undefined && !this.#isSkewed;
    // The sidecar can start only after the server, so everything else is done before.
    const startSidecar = mayDefer ? null : await this.#create(server);
    this.#deferred.delete(server);
    this.#agents.delete(server);
    await server.start(resources);
    if (startSidecar === null) this.#deferred.add(server);
    else this.#agents.set(server, startSidecar());
    // A clock fault may have begun meanwhile.
    if (this.#isSkewed) await this.prepareClock();
    // A rule that is set during the start is applied by `setTrace`.
    await Promise.all([this.#applyClock(server), this.#rule && this.#applyRule(server)]);
  }

  async prepareClock(): Promise<void> {
    const running = [...this.#deferred].filter(({ isUp }) => isUp);
    this.#deferred.clear();
    for (const server of running)
      this.#agents.set(
        server,
        this.#create(server).then((start) => start()),
      );
    await Promise.all(running.map((server) => this.#ask(server, (agent) => agent.ready())));
  }

  get #isSkewed(): boolean {
    return this.#setting !== null && !isRight(this.#setting);
  }

  /** Creates a sidecar, and returns the function that starts it. */
  async #create(server: NodeContainer): Promise<() => Promise<Agent>> {
    const { engine, resources, place, tracing } = this.#parts;
    const where = `the sidecar of ${place.id}`;
    const what = `starting ${where}`;
    const name = `${place.containerName}-clock-${++this.#made}`;
    const spec = sidecarSpec(place, name, server.containerId, tracing !== undefined);
    const container = await call(
      what,
      resources.make('container', name, () => engine.docker.createContainer(spec)),
    );
    const agent = await call(what, attachAgent(container, where));
    this.#attached.push(agent);
    return () => call(what, this.#startAgent(container, agent, server));
  }

  async #startAgent(
    sidecar: Docker.Container,
    agent: Agent,
    server: NodeContainer,
  ): Promise<Agent> {
    const { resources, tracing } = this.#parts;
    await resources.track(() => sidecar.start());
    await agent.ready();
    if (tracing === undefined) return agent;
    const base64 = await readFile(tracing.tracer, 'base64');
    await agent.openTracer({ path: `${TRACER_DIRECTORY}/tracer`, base64 }, (report) => {
      if (report.status !== undefined) this.#statuses.set(agent, report.status);
      tracing.report(report);
    });
    this.#watchForFailure(agent, server);
    return agent;
  }

  /** Detects the failures that an agent cannot report itself. */
  #watchForFailure(agent: Agent, server: NodeContainer): void {
    const fail = (failure: string): void => {
      if (this.#isTracing)
        this.#parts.tracing?.report({ status: { functions: 0, unknown: [], failure } });
    };
    // If the tracer dies, the kernel kills the server, and with it the agent.
    server.onUnexplainedKill(() =>
      fail('the server got SIGKILL, which happens if the tracer dies'),
    );
    const current = this.#agents.get(server);
    agent.onLost(async (reason) => {
      if ((await server.hasJustEnded()) || this.#agents.get(server) !== current) return;
      fail(`its sidecar was lost: ${reason}`);
    });
  }

  async setClock(setting: ClockSetting): Promise<string | null> {
    this.#setting = setting;
    if (this.#isSkewed) await this.prepareClock();
    const refusals = await Promise.all(this.#servers.map((server) => this.#applyClock(server)));
    return refusals.find((refusal) => refusal !== null) ?? null;
  }

  async lastClockRead(): Promise<number | null> {
    const answers = await this.#askRunning((agent) => agent.lastClockRead());
    const reads = answers.filter((read) => read !== null);
    return reads.length === 0 ? null : Math.max(...reads);
  }

  async setTrace(rule: TraceRule | null): Promise<void> {
    this.#rule = rule;
    this.#isTracing ||= rule !== null;
    if (rule !== null) this.#statuses.clear();
    await Promise.all(this.#servers.map((server) => this.#applyRule(server)));
    if (this.#rule === null) this.#isTracing = false;
  }

  async traceStatus(): Promise<TraceStatus> {
    await this.#askRunning(async (agent) => this.#statuses.set(agent, await agent.traceStatus()));
    return mergeStatuses([...this.#statuses.values()]);
  }

  close(): void {
    this.#isTracing = false;
    for (const agent of this.#attached) agent.close();
  }

  get #servers(): readonly NodeContainer[] {
    return [...this.#agents.keys()];
  }

  #applyClock(server: NodeContainer): Promise<string | null> {
    return this.#ask(server, async (agent) => this.#setting && agent.setClock(this.#setting));
  }

  async #applyRule(server: NodeContainer): Promise<void> {
    await this.#ask(server, (agent) => agent.setTrace(this.#rule));
  }

  #askRunning<T>(request: (agent: Agent) => Promise<T>): Promise<readonly (T | null)[]> {
    const running = this.#servers.filter(({ isUp }) => isUp);
    return Promise.all(running.map((server) => this.#ask(server, request)));
  }

  async #ask<T>(server: NodeContainer, request: (agent: Agent) => Promise<T>): Promise<T | null> {
    try {
      const agent = await this.#agents.get(server);
      return server.isUp && agent !== undefined ? await request(agent) : null;
    } catch (error) {
      // An agent ends with its server, which is not a failure of the runtime.
      if (!(await server.hasJustEnded())) throw error;
      return null;
    }
  }
}

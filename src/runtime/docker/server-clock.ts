// The wall clock of a server in containers. An agent beside each of them sets it, which sees the
// processes of that container and no others, and ends with them. A setting outlives both.

import type { ClockSetting } from '../abilities/clocks.ts';
import type { ClockPatch } from '../clocks/server-clocks.ts';
import type { Agent } from '../sandbox/agent.ts';
import { attachAgent } from './attach-agent.ts';
import { clockKeeperSpec, type NodePlace } from './container-specs.ts';
import { call, type Engine } from './engine.ts';
import type { NodeContainer } from './node-container.ts';
import type { Resources } from './resources.ts';

export interface ServerClockParts {
  readonly engine: Engine;
  readonly resources: Resources;
  readonly place: NodePlace;
}

export class ServerClock implements ClockPatch {
  readonly #parts: ServerClockParts;
  readonly #agents = new Map<NodeContainer, Promise<Agent>>();
  #setting: ClockSetting | null = null;
  readonly #attached: Agent[] = [];
  #made = 0;

  constructor(parts: ServerClockParts) {
    this.#parts = parts;
  }

  /** To be called when a life has begun; resolves once that has the clock that it should. */
  async follow(server: NodeContainer): Promise<void> {
    const { engine, resources, place } = this.#parts;
    const where = `the clock of ${place.id}`;
    const name = `${place.containerName}-clock-${++this.#made}`;
    const start = async (): Promise<Agent> => {
      const container = await resources.make('container', name, () =>
        engine.docker.createContainer(clockKeeperSpec(place, name, server.containerId)),
      );
      const agent = await attachAgent(container, where);
      this.#attached.push(agent);
      await resources.track(() => container.start());
      await agent.ready();
      return agent;
    };
    this.#agents.set(server, call(`starting ${where}`, start()));
    await this.#enforce(server);
  }

  async setClock(setting: ClockSetting): Promise<string | null> {
    this.#setting = setting;
    const refusals = await Promise.all(
      [...this.#agents.keys()].map((server) => this.#enforce(server)),
    );
    return refusals.find((refusal) => refusal !== null) ?? null;
  }

  async lastClockRead(): Promise<number | null> {
    const running = [...this.#agents.keys()].filter(({ isUp }) => isUp);
    const answers = await Promise.all(
      running.map((server) => this.#ask(server, (agent) => agent.lastClockRead())),
    );
    const reads = answers.filter((read) => read !== null);
    return reads.length === 0 ? null : Math.max(...reads);
  }

  close(): void {
    for (const agent of this.#attached) agent.close();
  }

  #enforce(server: NodeContainer): Promise<string | null> {
    return this.#ask(server, async (agent) => this.#setting && agent.setClock(this.#setting));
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

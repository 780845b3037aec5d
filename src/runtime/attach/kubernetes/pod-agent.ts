// The agent in one pod: starts its container, connects to it, renews its lease and releases it.

import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { builtFile } from '../../../base/built-files.ts';
import { type Clock, sleep } from '../../../base/clock.ts';
import { HarnessError, InputError, messageOf } from '../../../base/errors.ts';
import { withDeadline } from '../../host/with-deadline.ts';
import { type Agent, talkTo } from '../../sandbox/agent.ts';
import { Tunnel } from '../../sandbox/tunnel/tunnel.ts';
import {
  AGENT_PREFIX,
  agentContainer,
  FILES,
  IMAGE_HINT,
  LEASE_MS,
  loaderCommand,
  RELEASED,
  RENEW_MS,
  START_FAILURE,
  TUNNEL_COMMAND,
} from './agent-container.ts';
import type { OwnNamespace } from './namespace/own-namespace.ts';
import type { PodSignals } from './namespace/pod-signals.ts';
import { execWords, type PodApi } from './pod-api.ts';
import type { PodWatch } from './pod-watch.ts';
import { type ContainerStatus, changesNetwork, isLive, type Needs, type Pod } from './pods.ts';

const RELEASE_MS = 15_000;

/** What Ordeal has only in a namespace that it has created. */
export interface Ownership {
  readonly namespace: OwnNamespace;
  /** Absent without the user's consent. */
  readonly signals: PodSignals | undefined;
}

/** What the parts of an attached cluster share. */
export interface PodContext {
  readonly api: PodApi;
  readonly watch: PodWatch;
  readonly clock: Clock;
  readonly needs: Needs;
  /** The limit for a pod or an agent to start, and for a pod to end. */
  readonly limitMs: number;
  /** Aborts when the cluster stops or fails. */
  readonly signal: AbortSignal;
  /** Also aborts when the run is interrupted, which then waits for no pod. */
  readonly hurry: AbortSignal;
  readonly own: Ownership | undefined;
}

export class PodAgent {
  readonly tunnel: Tunnel;
  readonly #context: PodContext;
  readonly #pod: Pod;
  readonly #name: string;
  readonly #children: ChildProcessWithoutNullStreams[] = [];
  readonly #closed = new AbortController();
  #tunnelProcess: ChildProcessWithoutNullStreams | null = null;
  #agent: Agent | null = null;
  #added: Promise<void> | null = null;

  constructor(context: PodContext, pod: Pod, onLost: (reason: string) => void) {
    this.#context = context;
    this.#pod = pod;
    this.#name = `${AGENT_PREFIX}${(pod.spec.ephemeralContainers?.length ?? 0) + 1}`;
    this.tunnel = new Tunnel({
      clock: context.clock,
      write: (bytes) => void this.#tunnelProcess?.stdin.write(bytes),
      onBroken: (reason) => {
        this.close();
        onLost(reason);
      },
    });
  }

  /** Why its container has not started yet, as Kubernetes reports it. */
  get obstacle(): string | undefined {
    const reason = this.#state?.waiting?.reason;
    return reason && `the agent's container in pod ${this.#pod.metadata.name} is ${reason}`;
  }

  get isClosed(): boolean {
    return this.#closed.signal.aborted;
  }

  /** Adds its container to the pod, which need not run yet. `start` reports a failure. */
  add(): Promise<void> {
    const { api, needs } = this.#context;
    const { uid } = this.#pod.metadata;
    const container = agentContainer(
      this.#name,
      api.attachment.agentImage,
      uid,
      changesNetwork(needs),
    );
    this.#added ??= api.addContainer(this.#pod, container);
    return this.#added;
  }

  async start(): Promise<Agent> {
    if (this.#added === null) await this.#awaitOtherRuns();
    await this.#startContainer();
    const agent = this.#connect();
    const child = this.#exec(TUNNEL_COMMAND);
    this.#tunnelProcess = child;
    child.stdout.on('data', this.tunnel.receive);
    child.stderr.resume();
    child.on('close', () => this.tunnel.break('kubectl exec ended'));
    await agent.ready();
    this.#agent = agent;
    agent.onLost((reason) => this.tunnel.break(reason));
    this.#renew(agent).catch((error) => this.tunnel.break(messageOf(error)));
    await withDeadline(
      this.tunnel.start(),
      LEASE_MS,
      `opening the tunnel to pod ${this.#pod.metadata.name}`,
    );
    this.tunnel.heartbeat.add(() => agent.ping());
    return agent;
  }

  /** Whether the pod is known to have none of Ordeal's rules afterwards. */
  async release(): Promise<boolean> {
    const { watch } = this.#context;
    this.#closed.abort();
    this.tunnel.close();
    // The watchdog may end the agent before it answers.
    this.#agent?.write(FILES.lease, RELEASED).catch(() => undefined);
    const isClean = (): boolean =>
      this.#agent === null || this.#isPodGone || this.#state?.terminated?.exitCode === 0;
    await watch.until(() => isClean() || this.#state?.terminated !== undefined, RELEASE_MS);
    this.close();
    return isClean();
  }

  /** Disconnects, and leaves the lease to expire. */
  close(): void {
    this.#closed.abort();
    this.tunnel.close();
    this.#agent?.close();
    for (const child of this.#children) child.kill('SIGKILL');
  }

  get #isPodGone(): boolean {
    const pod = this.#context.watch.latest(this.#pod);
    return pod === undefined || !isLive(pod);
  }

  get #statuses(): readonly ContainerStatus[] {
    return this.#context.watch.latest(this.#pod)?.status.ephemeralContainerStatuses ?? [];
  }

  get #state(): ContainerStatus['state'] {
    return this.#statuses.find(({ name }) => name === this.#name)?.state;
  }

  /** The agent of a killed run stays until its lease expires. */
  async #awaitOtherRuns(): Promise<void> {
    const { watch, signal } = this.#context;
    const isFree = (): boolean =>
      !this.#statuses.some(({ name, state }) => name.startsWith(AGENT_PREFIX) && state?.running);
    if (await watch.until(isFree, LEASE_MS + RELEASE_MS, signal)) return;
    throw new InputError({
      message: `another run of Ordeal is attached to pod ${this.#pod.metadata.name}`,
      hint: 'wait for that run to end',
    });
  }

  async #startContainer(): Promise<void> {
    const { api, watch, limitMs, signal } = this.#context;
    const { agentImage } = api.attachment;
    const { name } = this.#pod.metadata;
    signal.throwIfAborted();
    await this.add();
    const isSettled = (): boolean => {
      const { running, terminated, waiting } = this.#state ?? {};
      return Boolean(running ?? terminated) || START_FAILURE.test(waiting?.reason ?? '');
    };
    await watch.until(() => this.isClosed || isSettled(), limitMs, signal);
    const { running, terminated, waiting } = this.#state ?? {};
    if (running !== undefined) return;
    const { reason = 'no status', message } = terminated ?? waiting ?? {};
    throw new (isSettled() ? InputError : HarnessError)({
      message: `the agent image ${agentImage} did not start in pod ${name}: ${reason}${message ? `: ${message}` : ''}`,
      hint: terminated
        ? `read the log of its container ${this.#name}, and ${IMAGE_HINT}`
        : IMAGE_HINT,
    });
  }

  #connect(): Agent {
    const bundle = readFileSync(builtFile('agent.mjs'));
    const child = this.#exec(loaderCommand(bundle.length));
    child.stdin.write(bundle);
    return talkTo(
      {
        write: (text) => void child.stdin.write(text),
        close: () => void child.stdin.end(),
        listen({ output, complaint, lost }) {
          child.stdout.setEncoding('utf8').on('data', output);
          child.stderr.setEncoding('utf8').on('data', complaint);
          child.on('close', () => lost('kubectl exec ended'));
        },
      },
      `pod ${this.#pod.metadata.name}`,
    );
  }

  #exec(argv: readonly string[]): ChildProcessWithoutNullStreams {
    this.#closed.signal.throwIfAborted();
    const child = this.#context.api.kubectl.stream(
      execWords(this.#pod.metadata.name, this.#name, argv),
    );
    this.#children.push(child);
    return child;
  }

  async #renew(agent: Agent): Promise<void> {
    for (let count = 0; !this.isClosed; count++) {
      await agent.write(FILES.lease, String(count));
      await sleep(this.#context.clock, RENEW_MS, this.#closed.signal);
    }
  }
}

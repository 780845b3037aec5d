// Runs a system's client and hooks at the harness's request, inside the simulated client process.

import { createRealClock } from '../../base/clock.ts';
import { assert } from '../../base/errors.ts';
import { createRandom } from '../../base/random.ts';
import { Secrets } from '../../base/secrets/secrets.ts';
import type { NodeId } from '../../node/types.ts';
import type { Address } from '../../runtime/types.ts';
import type { ClientRun } from '../../system/client-run.ts';
import type { NodeAccess } from '../../system/node-access.ts';
import type { SystemOrigin } from '../../system/origin.ts';
import type { Client, Completion, FailedStart, Invocation, System } from '../../system/system.ts';
import { Channel } from './channel.ts';
import type {
  ClientProcedures,
  HarnessProcedures,
  HookPath,
  SentAccess,
  SentContext,
} from './protocol.ts';
import { encodeError, type SentError } from './sent-error.ts';

type LoadSystem = (origin: SystemOrigin, workload: string) => Promise<System>;

export class SystemServer implements ClientProcedures {
  readonly channel: Channel<ClientProcedures, HarnessProcedures>;
  readonly #load: LoadSystem;
  /** The timers of this process are virtual, so a time limit needs no call to the harness. */
  readonly #clock = createRealClock();
  readonly #clients = new Map<number, Client>();
  readonly #hookEndpoints = new Map<string, Promise<Address>>();
  #loading: Promise<System> | null = null;
  #preparations = 0;
  /** The timeout of an operation, which changes after the rehearsal. */
  #timeoutMs = 0;
  #secrets: Secrets | undefined;
  #run: ClientRun | null = null;

  constructor(load: LoadSystem, post: (message: unknown) => void) {
    this.#load = load;
    this.channel = new Channel<ClientProcedures, HarnessProcedures>(this, post);
  }

  async load(origin: SystemOrigin, workload: string): Promise<void> {
    this.#loading = this.#load(origin, workload);
    await this.#loading;
  }

  async open(
    { client, seed, access, watchesOverdue, ...fields }: SentContext,
    signal: AbortSignal,
  ): Promise<void> {
    const { channel } = this;
    this.#takeSecrets(access);
    const system = await this.#system();
    this.#run ??= {
      signal,
      misspoke: (text) => channel.notify('misspoke', client, text),
      reportOverdue: watchesOverdue
        ? (...report) => channel.notify('overdue', client, ...report)
        : undefined,
    };
    this.#timeoutMs = fields.timeoutMs;
    const currentTimeoutMs = (): number => this.#timeoutMs;
    const opened = await system.openClient({
      ...fields,
      get timeoutMs() {
        return currentTimeoutMs();
      },
      run: this.#run,
      clock: this.#clock,
      random: createRandom(seed),
      access: () => this.#accessOf(access),
      connect: refuseMessages,
      endpoint: (node, port) => channel.call('clientEndpoint', client, node, port),
      asks: (node) => channel.notify('asks', client, node),
      giveUp: (error) => channel.notify('giveUp', client, encodeError(error)),
    });
    this.#clients.set(client, opened);
  }

  invoke(client: number, invocation: Invocation, timeoutMs: number): Promise<Completion> {
    const opened = this.#clients.get(client);
    assert(opened !== undefined, 'only an open client is invoked');
    this.#timeoutMs = timeoutMs;
    return opened.invoke(invocation);
  }

  close(client: number): void {
    this.#clients.get(client)?.close();
    this.#clients.delete(client);
  }

  async hook(path: HookPath, access: SentAccess, ...args: unknown[]): Promise<unknown> {
    this.#takeSecrets(access);
    let hook: unknown = await this.#system();
    for (const key of path) hook = (hook as Record<string, unknown> | undefined)?.[key];
    assert(typeof hook === 'function', `the reloaded system has ${path.join('.')}`);
    const result: unknown = await hook(this.#accessOf(access), ...args);
    // The harness ignores this result, which may be anything, such as a `Response`.
    return path.at(-1) === 'heal' ? undefined : result;
  }

  async explainStart(failure: Omit<FailedStart, 'access'>, sent: SentAccess): Promise<SentError> {
    this.#takeSecrets(sent);
    const system = await this.#system();
    const access = (node: NodeId): NodeAccess => this.#accessOf({ ...sent, node });
    return encodeError(await system.explainStart?.({ ...failure, access }));
  }

  /** `redact` is synchronous, so this process keeps a copy of the run's secrets. */
  #takeSecrets({ secrets }: SentAccess): void {
    if (secrets === undefined) return;
    this.#secrets = new Secrets(secrets);
    this.#secrets.onConceal = (value) => this.channel.notify('conceal', value);
  }

  #system(): Promise<System> {
    assert(this.#loading !== null, 'load is the first call');
    return this.#loading;
  }

  #accessOf({ hosts, tracksPreparations, ...fields }: SentAccess): NodeAccess {
    const { channel } = this;
    const home = fields.node;
    return {
      ...fields,
      isSimulated: true,
      secrets: this.#secrets,
      clock: this.#clock,
      giveUp: (error) => channel.notify('hookGiveUp', home, encodeError(error)),
      noteRefusal: (id, error) =>
        channel.notify('noteRefusal', home, id, error && encodeError(error)),
      connect: (node = home) => refuseMessages(node),
      endpoint: (port, node = home) => this.#hookEndpoint(home, node, port),
      host: (node) => hosts[node] ?? node,
      isListening: (port, timeoutMs) => channel.call('isListening', home, port, timeoutMs),
      execute: (argv, signal, node = home) => channel.call('execute', home, node, argv, signal),
      setProcess: (name, isUp) => channel.call('setProcess', home, name, isUp),
      beginPreparation:
        tracksPreparations && ((services) => this.#beginPreparation(home, services)),
    };
  }

  #beginPreparation(home: NodeId, services: readonly NodeId[]): () => void {
    const id = this.#preparations++;
    this.channel.notify('beginPreparation', home, services, id);
    return () => this.channel.notify('endPreparation', id);
  }

  /** All hooks share their endpoints, which stay the same throughout a run. */
  #hookEndpoint(home: NodeId, node: NodeId, port: string): Promise<Address> {
    const key = `${node} ${port}`;
    const address =
      this.#hookEndpoints.get(key) ?? this.channel.call('hookEndpoint', home, node, port);
    this.#hookEndpoints.set(key, address);
    return address;
  }
}

async function refuseMessages(node: NodeId): Promise<never> {
  throw new Error(`${node} is a server and does not support the message protocol`);
}

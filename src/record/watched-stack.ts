// The stack of a recording. It starts on demand, and shows its database writes and changed rows.

import { SERVER_READERS } from '../clients/changes/change-source.ts';
import type { ChangeReader } from '../clients/changes/types.ts';
import { FactMaker } from '../clients/footprints/fact-maker.ts';
import { instancesOf } from '../config/compose/recognize/service-names.ts';
import type { ComposeService } from '../config/compose/types.ts';
import { findAllDatabases } from '../config/databases/find-database.ts';
import type { ActionDefinition } from '../config/rules/definition.ts';
import { type TlsAttempts, TlsGate } from '../run/points/calls/tls-gate.ts';
import type { Exploration } from '../run/points/types.ts';
import { CLIENT } from '../runtime/abilities/points.ts';
import type { Address, ClusterSpec, Runtime } from '../runtime/types.ts';
import { openStack, type StackLaunch } from '../stack/open-stack.ts';
import type { Stack } from '../stack/types.ts';
import type { SeenWrite } from './exchange.ts';
import type { BaseSystem } from './recorded-config.ts';
import type { ObservedAttempt, ProvingStack } from './replayer.ts';
import { linksTo, tryAction } from './try-action.ts';
import type { Observation } from './write-evidence.ts';
import { WriteWatch } from './write-watch.ts';

export interface WatchedLaunch extends Omit<StackLaunch, 'prepare'> {
  readonly base: BaseSystem;
  readonly progress: (text: string) => void;
  /** Called when a stack has started, and at each request that it then gets while it is watched. */
  readonly onEvent?: (event: 'started' | 'request') => void;
}

interface RunningStack {
  readonly stack: Stack;
  readonly reader: ChangeReader;
}

/** Only keeps a blocked query from stalling the search. A reading usually takes far less. */
const READ_MS = 10_000;

export class WatchedStack implements ProvingStack {
  readonly wire = new WriteWatch();
  /** The service that receives the requests. */
  readonly node: string;
  /** Also aborted when `tlsServer` is set. */
  readonly signal: AbortSignal;
  /** A database that turned out to require TLS. */
  tlsServer: string | undefined;
  /** Its connection failed with Ordeal's certificate, and may still work without TLS. */
  wasDecrypting = false;
  readonly #launch: WatchedLaunch;
  readonly #tls: TlsGate;
  #running: RunningStack | undefined;
  #isStopping = false;
  #serial = 0;

  /** TLS is declined or decrypted as in a sweep. */
  constructor(launch: WatchedLaunch, attempts: TlsAttempts) {
    const refusal = new AbortController();
    this.#launch = launch;
    this.node = instancesOf(launch.base.targets.clientServices[0] as ComposeService)[0] ?? '';
    this.signal = AbortSignal.any([launch.signal, refusal.signal]);
    const exploration = attempts as Exploration;
    this.#tls = new TlsGate(
      { plan: null, exploration },
      (server, wasDecrypting) => {
        if (this.#isStopping || this.tlsServer !== undefined) return;
        this.tlsServer = server;
        this.wasDecrypting = wasDecrypting;
        refusal.abort();
      },
      launch.progress,
    );
  }

  get detached(): ReadonlySet<string> {
    return this.wire.detached;
  }

  /** The supported databases whose statements were not visible. */
  get opaqueDatabases(): readonly string[] {
    return findAllDatabases(this.#launch.base.targets)
      .filter(({ database }) => Object.hasOwn(SERVER_READERS, database.name))
      .flatMap(({ services }) => services.flatMap((service) => instancesOf(service)))
      .filter((node) => this.wire.opaque.has(node));
  }

  async address(): Promise<Address> {
    return (await this.#open()).stack.address(this.node, this.#launch.base.port);
  }

  async attempt(
    action: ActionDefinition,
    watched?: readonly SeenWrite[],
  ): Promise<ObservedAttempt> {
    const { wire, signal } = this;
    await this.#open(watched !== undefined);
    const address = await this.address();
    let observation: Observation | undefined;
    let end = wire.begin();
    const aroundLast = async (send: () => Promise<unknown>): Promise<void> => {
      if (watched === undefined) return void (await send());
      end();
      observation = await this.#observe(send, watched);
      end = wire.begin();
    };
    const context = { ...this.#launch.base, address, serial: this.#serial++, signal, aroundLast };
    const attempt = await tryAction(action, context).finally(() => end());
    return { ...attempt, ...observation };
  }

  async discard(): Promise<void> {
    const { stack, reader } = this.#running ?? {};
    this.#running = undefined;
    this.#isStopping = true;
    reader?.close();
    // A service that exited must not hide the command's error. The sweep reports such exits itself.
    await stack?.stop().catch(({ message }) => this.signal.aborted || this.#launch.warn(message));
    this.#isStopping = false;
  }

  /** Rows that cannot be read count as changed. The sweep reports that problem itself. */
  async #observe(
    send: () => Promise<unknown>,
    watched: readonly SeenWrite[],
  ): Promise<Observation> {
    const { stack, reader } = await this.#open();
    const links = {
      ...linksTo(stack.address(this.node)),
      address: (port?: number | string, node: string = this.node) => stack.address(node, port),
    };
    const limit = (): AbortSignal => AbortSignal.any([this.signal, AbortSignal.timeout(READ_MS)]);
    await this.wire.settle();
    const watch = await reader.watch(links, watched, limit()).catch(() => undefined);
    const writes = await this.wire.writesOf(send);
    const rows = await watch?.changes(limit()).catch(() => undefined);
    if (rows === undefined || watch?.obstacle || this.opaqueDatabases.length > 0)
      return { writes, change: 'rows' };
    if (rows.length === 0) return { writes, rows, change: 'none' };
    const facts = Object.keys(new FactMaker().ofChanges(rows, '{id}'));
    if (facts.length > 0) return { writes, rows, change: 'rows' };
    return {
      writes,
      rows,
      change: 'timestamps',
      touched: [...new Set(rows.map(({ table }) => table))],
    };
  }

  /** The relay slows each call, so a stack whose first use observes nothing starts without it. */
  async #open(isWatched = true): Promise<RunningStack> {
    const { signal } = this;
    signal.throwIfAborted();
    if (this.#running !== undefined) return this.#running;
    const launch = this.#launch;
    launch.progress('starting a fresh stack');
    this.wire.reset();
    const runtime: Runtime = {
      ...launch.runtime,
      start: (spec, starting) =>
        launch.runtime.start(isWatched ? this.#withGate(spec) : spec, starting),
    };
    const stack = await openStack({ ...launch, runtime, signal, prepare: [] });
    this.#running = { stack, reader: launch.base.changes.open() };
    launch.onEvent?.('started');
    return this.#running;
  }

  #withGate(spec: ClusterSpec): ClusterSpec {
    return {
      ...spec,
      needs: [...(spec.needs ?? []), 'break-exchanges'],
      gate: {
        attach: () => undefined,
        absorbs: () => false,
        call: (call) => {
          if (call.from === CLIENT && this.#running) this.#launch.onEvent?.('request');
          if (call.from === CLIENT || !this.#tls.take(call)) this.wire.take(call);
        },
      },
    };
  }
}

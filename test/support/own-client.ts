// A client of a user's own, opened as a run opens it, for nodes that a test stands in for.

import { createRealClock } from '../../src/base/clock.ts';
import type { JsonObject } from '../../src/base/json.ts';
import type { ClientMaker } from '../../src/clients/client-maker.ts';
import { openClient } from '../../src/clients/open-client.ts';
import { defineSystem, image } from '../../src/library/ordeal.ts';
import { bundled } from '../../src/registry/registry.ts';
import type { Address } from '../../src/runtime/types.ts';
import type { Client, ClientContext } from '../../src/system/system.ts';

export interface OwnClients {
  /** Opens one more. */
  open(process?: number): Promise<Client>;
  /** Ends the run that they belong to. */
  end(): void;
  /** What clients did wrong, as the run is told. */
  readonly misspoken: readonly string[];
  /** Why the run was given up. */
  readonly why: readonly string[];
}

export interface OwnClientsParts {
  readonly workload: string;
  /** Of the port `http` of the only node. */
  readonly address: Address;
  readonly folder?: string;
  readonly timeoutMs?: number;
  readonly options?: JsonObject;
}

export function clientsOf(
  client: ClientMaker,
  { workload, address, folder = '/', timeoutMs = 2_000, options = {} }: OwnClientsParts,
): OwnClients {
  const [misspoken, why]: string[][] = [[], []];
  const over = new AbortController();
  const definition = defineSystem({
    name: 'store',
    node: () => ({ run: image('store:1'), ports: { http: 80 } }),
    workloads: [workload],
    client,
  });
  const own = {
    ...{ definition, workloads: bundled.workloads, folder, missingPackages: [] },
    shapeOf: () => ({ ports: ['http'], sidecars: [] }),
    ...{ nodes: { default: 1, minimum: 1 }, notes: [] },
    source: null,
    implementation: { kind: 'server', place: '', node: () => Promise.reject() } as never,
    placeOf: () => null,
    placeOfField: (field: string) => field,
  };
  const context: Omit<ClientContext, 'process'> = {
    ...{ nodes: ['n1'], home: 'n1', clock: createRealClock(), timeoutMs, workload, options },
    connect: () => Promise.reject(new Error('not in this test')),
    endpoint: async () => address,
    random: null as never,
    access: () => ({ host: (node: string) => node }) as never,
    asks: () => undefined,
    run: { signal: over.signal, misspoke: (text) => void misspoken?.push(text) },
    giveUp: ({ message }) => void why?.push(message),
  };
  return {
    open: (process = 0) => openClient(own, { ...context, process }),
    end: () => over.abort(),
    misspoken: misspoken ?? [],
    why: why ?? [],
  };
}

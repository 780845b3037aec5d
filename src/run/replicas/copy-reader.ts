// Reads the copy on one node. It has a separate client, because the workload's clients may be busy,
// and because these reads may be stale under any guarantee, so they must stay out of the history.

import { messageOf } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import type { Client, Completion, Invocation } from '../../system/system.ts';
import { withFreshKeys } from '../clients/fresh-keys.ts';
import type { LiveRun } from '../live/live-run.ts';
import { MONITOR } from '../live/monitor.ts';
import { connectTo, endpointOf } from '../live/reach-node.ts';
import type { PreparedRun } from '../stages/prepare.ts';

export class CopyReader {
  readonly #run: PreparedRun;
  readonly #live: LiveRun;
  readonly #node: NodeId;
  readonly #nextProcess: () => number;
  #client: Client | null = null;

  constructor(run: PreparedRun, live: LiveRun, node: NodeId, nextProcess: () => number) {
    this.#run = run;
    this.#live = live;
    this.#node = node;
    this.#nextProcess = nextProcess;
  }

  /** Never rejects. */
  async read(invocation: Invocation): Promise<Completion> {
    try {
      this.#client ??= await this.#open();
      const completion = await this.#client.invoke(invocation);
      // The connection may be broken, or still wait for a reply.
      if (completion.type !== 'ok') this.close();
      return completion;
    } catch (error) {
      this.close();
      return { type: 'fail', error: { code: 'no-client', text: messageOf(error) } };
    }
  }

  close(): void {
    this.#client?.close();
    this.#client = null;
  }

  async #open(): Promise<Client> {
    const { spec, dependencies, random, nonce } = this.#run;
    const { cluster, monitor, roster, clients, failures, signals } = this.#live;
    const [home, process] = [this.#node, this.#nextProcess()];
    const client = await dependencies.system.openClient({
      ...{ process, home, nodes: roster.members, clock: cluster.clock },
      ...{ workload: spec.workload, options: spec.options, timeoutMs: clients.timeoutMs },
      run: {
        signal: signals.watch,
        misspoke: (text) => failures.give({ code: 'client-misspoke', text }),
      },
      random: random.fork(`copy reader ${process}`),
      access: () => monitor.accessTo(home),
      connect: (node) => connectTo(cluster, MONITOR, node),
      endpoint: (node, port) => endpointOf(cluster, MONITOR, node, port),
      asks: () => undefined,
      giveUp: (error) => failures.failClient(error),
    });
    return nonce === undefined ? client : withFreshKeys(client, dependencies.workload, nonce);
  }
}

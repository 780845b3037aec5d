// The script of `power-after-send`. One attempt on three nodes, of which n1 leads:
//
//   n3 is cut off, so n1 depends on n2      n2 acknowledges a write, and loses power at once
//   n1 answers the client                   n1 is cut off, and n2 and n3 continue
//
// If n2 had not synced the write, the new majority has never heard of it.

import type { Asks, NodeAsk } from '../../src/faults/vocabulary/asks.ts';
import type { ScriptContext } from '../../src/faults/vocabulary/script.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { Send } from '../../src/runtime/abilities/observation.ts';
import { toleratedOf } from '../../src/system/quorum.ts';
import { keepAway, leadersOf, without } from '../parts/scripts.ts';
import type { Attempt } from './attempt.ts';
import { SendSampler } from './send-sampler.ts';

/** After the first write without the receivers, clients get this long to notice a loss. */
const OBSERVE_MS = 250;

/** An attempt that waits for its messages. */
interface Trap {
  readonly attempt: Attempt;
  readonly senders: readonly NodeId[];
  /** From then on, any message is a target. */
  readonly deadlineMs: number;
  readonly caught: Send[];
}

export class PowerAfterSendScript {
  readonly #context: ScriptContext;
  readonly #patienceMs: number;
  readonly #sampler: SendSampler;
  #trap: Trap | null = null;

  constructor(context: ScriptContext, patienceMs: number) {
    this.#context = context;
    this.#patienceMs = patienceMs;
    this.#sampler = new SendSampler(context.random.fork('sends'), context.nowMs());
  }

  async run(attempts: readonly Attempt[]): Promise<void> {
    this.#context.listen((event) => {
      if (event.event === 'send') this.#onSend(event);
    });
    for (;;) for (const attempt of attempts) await this.#attempt(attempt);
  }

  #isUnsynced(node: NodeId): boolean {
    return this.#context.cluster.observation?.hasUnsynced?.(node) === true;
  }

  #onSend(send: Send): void {
    const nowMs = this.#context.nowMs();
    const isUnsynced = this.#isUnsynced(send.from);
    const isSampled = this.#sampler.sample(send.type, isUnsynced, nowMs);
    if (this.#trap?.senders.includes(send.from) !== true) return;
    const { attempt, caught, deadlineMs } = this.#trap;
    const [first] = caught;
    if (first !== undefined) {
      const isAlike = attempt.victims === 'every' && send.type === first.type;
      if (isAlike || send.from === first.from) caught.push(send);
    } else if (attempt.message === undefined) {
      if (isSampled || nowMs >= deadlineMs) caught.push(send);
    } else if (send.type === attempt.message && (isUnsynced || nowMs >= deadlineMs)) {
      caught.push(send);
    }
  }

  async #attempt(attempt: Attempt): Promise<void> {
    const context = this.#context;
    const { lagging, asks } = await this.#prepare(attempt);
    await context.set(asks);
    const senders = without(context.nodes(), lagging);
    const caught: Send[] = [];
    this.#trap = { attempt, senders, caught, deadlineMs: context.nowMs() + this.#patienceMs };
    const isSprung = await context.waitFor(() => caught.length > 0, 2 * this.#patienceMs);
    const victims = isSprung ? await this.#cutPower(this.#trap, asks) : [];
    this.#trap = null;
    // Every member of a bare majority may hold the data, not only the receivers.
    const holders = new Set([
      ...caught.map(({ to }) => to),
      ...(lagging.length > 0 ? senders : []),
    ]);
    const away = without([...holders], victims)
      .filter((node) => senders.includes(node))
      .slice(0, Math.max(1, toleratedOf(context.nodes().length)));
    if (isSprung && attempt.awayMs > 0) await this.#continueWithout(away, attempt);
    await context.set({});
    await context.sleep(attempt.restMs);
  }

  async #prepare(attempt: Attempt): Promise<{ lagging: readonly NodeId[]; asks: Asks }> {
    const context = this.#context;
    const { random } = context;
    const leaders = await leadersOf(context);
    const others = random.shuffle(without(context.nodes(), leaders));
    const order = attempt.lagging === 'leader' ? [...leaders, ...others] : [...others, ...leaders];
    const lagging = order.slice(0, attempt.lagging === 'none' ? 0 : toleratedOf(order.length));
    const rest = without(order, lagging);
    // The last one is the leader, unless that lags.
    const slow = random.chance(1, 2) ? rest.slice(-1) : [random.pick(rest)];
    const syncDelayMs = context.tolerates('disk') ? attempt.slowSyncMs : 0;
    const disks = syncDelayMs > 0 ? slow.map((node) => ({ node, syncDelayMs })) : [];
    const how = attempt.away === 'pause' && attempt.lagging === 'leader' ? 'pause' : 'partition';
    return { lagging, asks: { ...keepAway(lagging, how, context), disks } };
  }

  /** Returns the victims, once their messages have had time to take effect. */
  async #cutPower({ attempt, caught }: Trap, asks: Asks): Promise<readonly NodeId[]> {
    const context = this.#context;
    const endMs = context.nowMs() + attempt.effectMs;
    const down = new Map<NodeId, NodeAsk>();
    const next = (): Send | undefined => caught.find(({ from }) => !down.has(from));
    do {
      for (let send = next(); send !== undefined; send = next()) {
        const { from: node, to, type } = send;
        const sentMs = context.nowMs();
        const wasUnsynced = this.#isUnsynced(node);
        down.set(node, { node, status: 'down', power: 'lost', isSilent: true });
        await context.set({ ...asks, nodes: [...(asks.nodes ?? []), ...down.values()] });
        // The injection of another fault can delay the cut, and a sync may end meanwhile.
        const unsynced = wasUnsynced && context.nowMs() === sentMs;
        const { status } = await context.cluster.nodeState(node);
        if (status === 'down') context.record({ node, message: type, to, unsynced });
      }
    } while (await context.waitFor(() => next() !== undefined, endMs - context.nowMs()));
    return [...down.keys()];
  }

  async #continueWithout(away: readonly NodeId[], attempt: Attempt): Promise<void> {
    const context = this.#context;
    if (away.length > 0) context.record({ away: [...away] });
    await context.set(keepAway(away, attempt.away, context));
    const endMs = context.nowMs() + attempt.awayMs;
    await context.waitFor(({ event }) => event === 'write', attempt.awayMs);
    await context.sleep(Math.min(OBSERVE_MS, endMs - context.nowMs()));
  }
}

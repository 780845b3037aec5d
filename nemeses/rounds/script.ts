// The script of `rounds`. A round confines the leader to a minority, and connects a candidate to a
// bare majority. Figure 8 of the Raft paper is three rounds that start with n1 as the leader:
//
//   fresh, until the election      n1 keeps a tail; n5 wins, and its entries reach no other node
//   earlier, for a few messages    n1 wins again, and spreads its old tail
//   earlier, until it serves       n5 wins again, and overwrites that tail
//
// In a system without leaders the candidate stands in for one, so the rounds rotate bare quorums.

import { abilityOf } from '../../src/faults/vocabulary/ability-of.ts';
import type { NodeAsk } from '../../src/faults/vocabulary/asks.ts';
import type { ScriptContext } from '../../src/faults/vocabulary/script.ts';
import type { NodeId } from '../../src/node/types.ts';
import { majorityOf, toleratedOf } from '../../src/system/quorum.ts';
import { askOf, linksFrom } from '../parts/links.ts';
import { cutsBetween, without } from '../parts/scripts.ts';
import { ElectionWatch } from './election-watch.ts';
import type { Round } from './round.ts';

/** The first limit for each stage of an election. It doubles after an election that failed. */
const PATIENCE_MS = 900;
const LEADERLESS_PATIENCE_MS = 150;
const SERVICE_MS = 300;
const DELAY_MS_MAX = 25;

type Groups = readonly (readonly NodeId[])[];

interface Cast {
  /** The old leader, and the followers that it still reaches. */
  readonly minority: readonly NodeId[];
  readonly candidate: NodeId;
  readonly voters: readonly NodeId[];
}

export class RoundsScript {
  readonly #context: ScriptContext;
  readonly #watch: ElectionWatch;
  /** The leaders so far, each once, the latest first. */
  #leaders: readonly NodeId[] = [];
  #quorum: readonly NodeId[] = [];
  #patienceMs = PATIENCE_MS;
  #hasLeaders = false;

  constructor(context: ScriptContext) {
    this.#context = context;
    this.#watch = new ElectionWatch(context);
  }

  async run(rounds: readonly Round[]): Promise<void> {
    await this.#findLeader();
    for (;;) for (const round of rounds) await this.#play(round);
  }

  async #findLeader(): Promise<void> {
    const leader = await this.#watch.poll(this.#context.nodes());
    if (leader !== null) this.#elected(leader);
  }

  #elected(leader: NodeId): void {
    this.#hasLeaders = true;
    this.#context.record({ leader });
    this.#promote(leader);
  }

  #promote(leader: NodeId): void {
    this.#leaders = [leader, ...without(this.#leaders, [leader])];
  }

  async #play(round: Round): Promise<void> {
    const context = this.#context;
    const cast = this.#cast(round);
    await this.#connect([cast.minority]);
    await context.sleep(Math.max(1, round.tailMs));
    const elected = await this.#elect(round, cast);
    const hasFailed = elected === null && !this.#watch.isServing;
    if (elected !== null) this.#elected(elected);
    else if (!this.#hasLeaders) this.#promote(cast.candidate);
    else if (hasFailed) this.#patienceMs *= 2;
    if (!hasFailed) await this.#lead(round, elected ?? cast.candidate);
    if (!hasFailed && round.end !== 'heal') return;
    await context.set({});
    await context.waitFor(({ event }) => event === 'write', this.#patienceMs);
    await context.sleep(SERVICE_MS);
    await this.#findLeader();
  }

  #cast(round: Round): Cast {
    const nodes = this.#context.random.shuffle(this.#context.nodes());
    const leaders = this.#leaders.filter((node) => nodes.includes(node));
    const byRecency = [...leaders, ...without(nodes, leaders)];
    const old = byRecency[0] as NodeId;
    const others = without(nodes, [old]);
    const followers = [
      ...others.filter((node) => this.#quorum.includes(node)),
      ...without(others, this.#quorum),
    ];
    const choices = { earlier: byRecency[1], fresh: byRecency.at(-1), follower: followers[0] };
    const candidate = choices[round.leader] ?? old;
    const reached = (
      round.leader === 'follower' ? followers : without(followers, [candidate])
    ).slice(0, Math.max(0, Math.min(round.followers, toleratedOf(nodes.length) - 1)));
    // A voter that has seen more than the candidate would refuse it.
    const voters = without([...without(others, reached), ...reached], [candidate]).slice(
      0,
      majorityOf(nodes.length) - 1,
    );
    return { minority: [old, ...reached], candidate, voters };
  }

  /**
   * At first the voters reach only the candidate. The protocol may not allow that one to win, so
   * they then reach each other, and finally every node but the old leader.
   */
  async #elect({ depose }: Round, { minority, candidate, voters }: Cast): Promise<NodeId | null> {
    const context = this.#context;
    const old = minority.slice(0, 1);
    const quorum = [candidate, ...voters];
    const star = [[candidate], ...voters.map((voter) => [candidate, voter])];
    const status = depose === 'kill' ? 'down' : 'paused';
    const isStopped = depose !== 'partition' && context.tolerates(depose);
    const stopped = isStopped ? old.map((node): NodeAsk => ({ node, status })) : [];
    const limitMs = this.#hasLeaders ? this.#patienceMs : LEADERLESS_PATIENCE_MS;
    this.#watch.begin();
    for (const groups of [star, [quorum], [without(context.nodes(), old)]]) {
      this.#quorum = [...new Set(groups.flat())];
      await this.#connect([...groups, without(minority, this.#quorum)], stopped);
      const leader = await this.#watch.next(this.#quorum, limitMs);
      if (leader !== null || this.#watch.isServing) return leader;
    }
    return null;
  }

  async #lead({ end, messages }: Round, leader: NodeId): Promise<void> {
    const context = this.#context;
    if (end !== 'election')
      await context.waitFor(({ event }) => event === 'write', this.#patienceMs);
    if (end === 'service' || end === 'heal') await context.sleep(SERVICE_MS);
    if (messages === 0) return;
    const instants = new Set([context.nowMs()]);
    await context.waitFor((event) => {
      const counts =
        event.event === 'send' && event.from === leader && this.#quorum.includes(event.to);
      return counts && instants.add(context.nowMs()).size > messages;
    }, this.#patienceMs);
  }

  /** Messages take longer than a status request, so that a cut can still stop a leader's first. */
  async #connect(groups: Groups, stopped: readonly NodeAsk[] = []): Promise<void> {
    const context = this.#context;
    const { nodes } = context.cluster;
    const cuts = cutsBetween(groups, nodes);
    const delayMs = Math.min(DELAY_MS_MAX, Math.ceil(this.#watch.latencyMs));
    const isDelayed = delayMs > 0 && this.#hasLeaders && context.tolerates('packet');
    const delays = isDelayed ? askOf(linksFrom(nodes, nodes), { delayMs }) : [];
    await context.set({ links: [...cuts, ...delays], nodes: stopped });
    const links = abilityOf(context.cluster, 'links');
    let cutLinks = 0;
    for (const link of cuts) {
      const before = await links.dropped(link, false);
      if ((await links.dropped(link, true)) > before) cutLinks++;
    }
    const connected = groups.filter(({ length }) => length > 1).map((group) => group.join(' '));
    context.record({ connected, stopped: stopped.map(({ node }) => node), cutLinks });
  }
}

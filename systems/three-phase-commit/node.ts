// A node of three-phase-commit: a site of the transactions that touch its participants, and their
// coordinator where a client sends them to it. Who coordinates only asks; all that a node knows of
// a transaction, its own coordinator's part as well, is at its site.
//
//   vote? ─► all yes ─► committable? ─► all that are up are ─► committed

import type { Json, JsonObject } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type {
  Body,
  CreateProgram,
  Message,
  NodeEnv,
  NodeId,
  NodeProgram,
} from '../../src/node/types.ts';
import { ownerOf } from '../commit/shards.ts';
import { Disk } from '../wire/disk.ts';
import { inOrder } from '../wire/node-order.ts';
import { Quorum } from '../wire/quorum.ts';
import { Replies } from '../wire/replies.ts';
import { type Settings, settingsOf } from './settings.ts';
import { type Entry, Site, type SiteState, type Transaction } from './site.ts';
import {
  decisionIn,
  isDecision,
  nextByQuorum,
  nextByTimeouts,
  quorumsOf,
  type State,
  takesOver,
  type Word,
  type Words,
} from './states.ts';

const TICK_MS = 50;

/** What sites are asked, by the state that they are asked to move to. */
const QUESTIONS: Readonly<Record<State, string>> = {
  uncertain: 'ask_vote',
  committable: 'prepare_commit',
  abortable: 'prepare_abort',
  committed: 'commit',
  aborted: 'abort',
};
const STATES = new Map(Object.entries(QUESTIONS).map(([state, type]) => [type, state as State]));

/** What invariants look at. */
export interface ThreePhaseState {
  readonly site: SiteState;
  readonly settings: Settings;
}

/** What a site answers; with a vote, what the transaction finds there. */
type Answer = Word & { readonly values: JsonObject };

class ThreePhaseCommit implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #replies: Replies;
  readonly #disk: Disk;
  readonly #site: Site;
  readonly #quorum: Quorum;
  readonly #settings: Settings;
  /** Names of transactions that this node is busy with. */
  readonly #led = new Set<string>();

  constructor(env: NodeEnv) {
    this.#env = env;
    this.#replies = new Replies(env);
    this.#disk = new Disk(env);
    this.#site = new Site(env);
    this.#settings = settingsOf(env.options);
    this.#quorum = new Quorum(env, (body) => this.#answer({ src: env.id, dest: env.id, body }));
  }

  start(): void {
    this.#site.load();
    this.#env.log('started', { in_doubt: this.#site.open.size });
    this.#tick();
  }

  inspect(): ThreePhaseState {
    return { site: this.#site, settings: this.#settings };
  }

  receive(message: Message): void {
    const { src, body } = message;
    switch (body.type) {
      case 'answer':
        this.#quorum.answer(src, body);
        break;
      case 'transact':
        void this.#transact(message);
        break;
      case 'inspect': {
        const participant = String(body['participant']);
        const value = this.#site.ids(participant);
        const decisions = this.#site.decisions(participant);
        this.#replies.reply(message, { type: 'inspect_ok', value, decisions });
        break;
      }
      case 'status':
        this.#replies.reply(message, {
          type: 'status_ok',
          role: this.#led.size > 0 ? 'coordinator' : 'participant',
          in_doubt: this.#site.open.size,
        });
        break;
      default:
        if (body.type === 'ask_state' || STATES.has(body.type)) this.#answer(message);
        else this.#replies.error(message, MaelstromError.notSupported, 'unknown request type');
    }
  }

  /** As a site: says what is on its disk. */
  #answer({ src, body }: Message): void {
    const { type, name } = body;
    const isVote = type === 'ask_vote';
    const { state, wasAway } = isVote
      ? this.#site.vote(body)
      : this.#site.move(String(name), STATES.get(type) ?? null);
    const values = isVote ? this.#site.valuesFor(String(name)) : {};
    const answer: Answer = { site: this.#env.id, state, wasAway, values };
    const say = (): void => this.#quorum.reply(src, body, answer);
    if (isVote && this.#env.bugs.has('unsynced-vote')) this.#env.clock.setTimer(0, say);
    else this.#disk.afterSync(say);
  }

  /** The answers that come in time, were they all or not. */
  async #ask(sites: readonly NodeId[], body: Body): Promise<readonly Answer[]> {
    let heard: readonly Json[] = [];
    const isEnough = (answers: readonly Json[]): boolean => {
      heard = answers;
      return answers.length === sites.length;
    };
    await this.#quorum.ask(body, sites, { isEnough, patienceMs: this.#settings.boundMs });
    return heard as readonly Answer[];
  }

  async #transact(message: Message): Promise<void> {
    const { id = null, participants } = message.body;
    const name = this.#quorum.name();
    const bySite = this.#bySite(participants as readonly string[]);
    const sites = Object.keys(bySite);
    this.#led.add(name);
    const asked: Body = { type: 'ask_vote', name, sites, id, participants: bySite };
    const votes = await this.#ask(sites, asked);
    const isAgreed =
      votes.length === sites.length && votes.every(({ state }) => state === 'uncertain');
    const agreed = this.#env.bugs.has('two-phases') ? 'committed' : 'committable';
    const state = await this.#lead({ name, sites }, isAgreed ? agreed : 'aborted', votes);
    this.#led.delete(name);
    if (state === 'committed') {
      const value = Object.assign({}, ...votes.map(({ values }) => values));
      this.#replies.reply(message, { type: 'transact_ok', value });
    } else if (state === 'aborted') {
      this.#replies.error(message, MaelstromError.txnConflict, 'not all have voted yes');
    } else this.#replies.error(message, MaelstromError.timeout, 'too few answer');
  }

  /** Who has which of these participants, this node first. */
  #bySite(participants: readonly string[]): { readonly [site: NodeId]: readonly string[] } {
    const nodes = inOrder([this.#env.id, ...this.#env.peers]);
    const bySite: { [site: NodeId]: string[] } = { [this.#env.id]: [] };
    for (const participant of participants) {
      const owner = ownerOf(participant, nodes);
      bySite[owner] = [...(bySite[owner] ?? []), participant];
    }
    return bySite;
  }

  /**
   * Has those that have answered move from state to state until it is decided; null where they are
   * too few. All are told of the decision.
   */
  async #lead(
    transaction: Pick<Transaction, 'name' | 'sites'>,
    first: State | null,
    answered: Words,
  ): Promise<State | null> {
    const { name, sites } = transaction;
    let [state, words] = [first, answered];
    while (state !== null && !isDecision(state)) {
      words = await this.#ask(sitesOf(words), { type: QUESTIONS[state], name });
      const isHasty = state === 'committable' && this.#env.bugs.has('count-nobody');
      state = isHasty ? 'committed' : this.#next(words, sites);
    }
    if (state === null) return null;
    this.#site.move(name, state);
    // A crash must not take back what the others are told.
    await this.#disk.synced();
    void this.#ask(sites, { type: QUESTIONS[state], name });
    return state;
  }

  #next(words: Words, sites: readonly NodeId[]): State | null {
    if (!this.#settings.isByQuorum) return nextByTimeouts(words);
    const { commit, abort } = quorumsOf(sites.length);
    const fewer = this.#env.bugs.has('half-quorum') ? 1 : 0;
    return nextByQuorum(words, { commit, abort: abort - fewer });
  }

  #tick(): void {
    const { clock, id } = this.#env;
    const { isByQuorum, boundMs } = this.#settings;
    clock.setTimer(TICK_MS, () => this.#tick());
    for (const entry of this.#site.open) {
      // Several that lead at one time may divide the others among them, so that none has enough.
      const rank = isByQuorum ? entry.sites.indexOf(id) : 0;
      // A coordinator that is up lets nobody wait for longer than two rounds of questions.
      const isMissed = clock.monotonic() - entry.since >= boundMs * (2 + rank);
      if (isMissed && !this.#led.has(entry.name)) void this.#terminate(entry);
    }
  }

  /** Ends a transaction whose coordinator is silent, where that can be done. */
  async #terminate(entry: Entry): Promise<void> {
    const { name, sites } = entry;
    const body = { type: 'ask_state', name };
    this.#led.add(name);
    let words = await this.#ask(sites, body);
    const decision = decisionIn(words);
    if (decision !== null) this.#site.move(name, decision);
    else if (this.#settings.isByQuorum || takesOver(this.#env.id, words, sites)) {
      // Once more: what the one before it had sent may have come after the first answers.
      words = await this.#ask(sitesOf(words), body);
      const next = this.#env.bugs.has('lone-abort') ? 'aborted' : this.#next(words, sites);
      await this.#lead(entry, next, words);
    }
    entry.since = this.#env.clock.monotonic();
    this.#led.delete(name);
  }
}

const sitesOf = (words: Words): readonly NodeId[] => words.map(({ site }) => site);

export const createThreePhaseCommit: CreateProgram = (env) => new ThreePhaseCommit(env);

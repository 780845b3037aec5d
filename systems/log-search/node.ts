// Lines of many sources that are found by their words: agents take them, a collector hands them on,
// and an index in parts has them.
//
//   log ─► agent of the source ─► collector ─► shard of the source
//   search ─► any node ─► all shards ─► what they have together
//
// Whoever has taken a line keeps it until the next one has it on its disk (the file channels and
// acknowledgements of Apache Flume), over links that keep the order.

import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type {
  Body,
  CreateProgram,
  Message,
  NodeEnv,
  NodeId,
  NodeProgram,
} from '../../src/node/types.ts';
import { FifoLinks, type LinksState } from '../wire/fifo-links.ts';
import { Quorum } from '../wire/quorum.ts';
import { Replies } from '../wire/replies.ts';
import { StableState } from '../wire/stable-state.ts';
import { EMPTY, find, type IndexState, type Line, LineIndex } from './line-index.ts';
import { collectorOf, shardOf, shardsOf } from './roles.ts';

/** How long a search waits for the shards. */
const PATIENCE_MS = 300;

/** All that a node must not forget. */
type SearchState = { readonly index: IndexState; readonly links: LinksState };

class LogSearch implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #nodes: readonly NodeId[];
  readonly #replies: Replies;
  readonly #quorum: Quorum;
  readonly #stable: StableState<SearchState>;
  readonly #links: FifoLinks;
  readonly #index: LineIndex;

  constructor(env: NodeEnv) {
    this.#env = env;
    this.#nodes = [env.id, ...env.peers];
    this.#replies = new Replies(env);
    this.#quorum = new Quorum(env, (body) => this.#find(env.id, body));
    this.#index = new LineIndex(env.bugs);
    const capture = () => ({ index: this.#index.state(), links: this.#links.state() });
    this.#stable = new StableState(env, capture, 'unsynced-state');
    this.#links = new FifoLinks(env, {
      deliver: (_, body) => this.#take(body),
      changed: (act) => this.#stable.changed(act),
    });
  }

  /** Throws `CorruptRecordError` where the state is damaged. */
  start(): void {
    const { index, links } = this.#stable.load() ?? { index: EMPTY, links: {} };
    this.#index.restore(index);
    this.#links.start(links);
  }

  receive(message: Message): void {
    if (this.#links.receive(message)) return;
    const { src, body } = message;
    switch (body.type) {
      case 'log':
        this.#hand(collectorOf(this.#nodes), body);
        this.#stable.changed(() => this.#replies.reply(message, { type: 'log_ok' }));
        break;
      case 'delete':
        this.#index.delete([String(body['source']), Number(body['id'])]);
        this.#stable.changed(() => this.#replies.reply(message, { type: 'delete_ok' }));
        break;
      case 'search':
        void this.#search(message);
        break;
      case 'find':
        this.#find(src, body);
        break;
      case 'answer':
        this.#quorum.answer(src, body);
        break;
      case 'line':
        this.#take(body);
        break;
      case 'status': {
        const role = collectorOf(this.#nodes) === this.#env.id ? 'collector' : 'shard';
        const links = Object.values(this.#links.state());
        const waiting = links.reduce((sum, link) => sum + link.waiting.length, 0);
        this.#replies.reply(message, { type: 'status_ok', role, waiting });
        break;
      }
      default:
        this.#replies.error(message, MaelstromError.notSupported, 'unknown request type');
    }
  }

  /** What it does with a line, and that the line has come, is one change of its state. */
  #take(body: Body): void {
    const { source, id, text } = body;
    const line: Line = { source: String(source), id: Number(id), text: String(text) };
    if (collectorOf(this.#nodes) !== this.#env.id) this.#index.add(line);
    else this.#hand(shardOf(line.source, this.#nodes), body);
  }

  #hand(node: NodeId, { source = null, id = null, text = null }: Body): void {
    const line: Body = { type: 'line', source, id, text };
    if (!this.#env.bugs.has('sent-once')) this.#links.send(node, line);
    else this.#stable.changed(() => this.#env.send(node, line));
  }

  /** What one shard has would look like all that there is. */
  async #search(message: Message): Promise<void> {
    const shards = shardsOf(this.#nodes);
    const needed = this.#env.bugs.has('partial-answer') ? 1 + shards.length / 2 : shards.length;
    const isEnough = (answers: readonly Json[]): boolean => answers.length >= Math.floor(needed);
    const asked: Body = { type: 'find', word: message.body['word'] ?? null };
    const found = await this.#quorum.ask(asked, shards, { isEnough, patienceMs: PATIENCE_MS });
    if (found !== null) this.#replies.reply(message, { type: 'search_ok', lines: found.flat() });
    else {
      const why = 'not all shards answer';
      this.#replies.error(message, MaelstromError.temporarilyUnavailable, why);
    }
  }

  /** Nobody finds what a crash could take back. */
  #find(from: NodeId, body: Body): void {
    const { index } = this.#stable.last ?? { index: EMPTY };
    this.#quorum.reply(from, body, find(index, String(body['word'])));
  }
}

export const createLogSearch: CreateProgram = (env) => new LogSearch(env);

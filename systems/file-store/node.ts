// The node program: a replica of the metadata and a chunk server in one. Whoever leads the replicas
// is the master (Ghemawat, Gobioff and Leung, "The Google File System", 2003; Shvachko et al., "The
// Hadoop Distributed File System", 2010).

import { hook } from '../../src/base/hook.ts';
import type { Json } from '../../src/base/json.ts';
import { MaelstromError } from '../../src/node/errors.ts';
import type { Body, CreateProgram, Message, NodeEnv, NodeProgram } from '../../src/node/types.ts';
import { NO_REPLICA_BUGS } from '../raft/replica/bugs.ts';
import { Replica, type ReplicaState } from '../raft/replica/replica.ts';
import { ReplicaFront } from '../replicated/front.ts';
import { ChunkServer, type ChunkServerView } from './chunk-server.ts';
import { Master } from './master.ts';
import { Metadata, type MetadataCommand } from './metadata.ts';
import { type Settings, settingsOf } from './settings.ts';

const BEAT_MS = 100;
const COLLECT_MS = 500;

class FileStore implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #settings: Settings;
  readonly #metadata: Metadata;
  readonly #replica: Replica;
  readonly #front: ReplicaFront;
  readonly #server: ChunkServer;
  readonly #master: Master;

  constructor(env: NodeEnv) {
    const settings = settingsOf(env.options, env.peers.length + 1);
    this.#env = env;
    this.#settings = settings;
    this.#metadata = new Metadata(settings.chunksMax);
    this.#replica = new Replica(env, this.#metadata, NO_REPLICA_BUGS);
    this.#front = new ReplicaFront(env, this.#replica, env.peers);
    this.#server = new ChunkServer(env, this.#metadata, settings);
    this.#master = new Master(env, this.#replica, this.#metadata, settings);
    // Not while the log is being applied.
    hook(this.#metadata, 'planned', () => env.clock.setTimer(0, () => this.#prepare()));
  }

  start(): void {
    this.#replica.start();
    this.#beat();
    this.#collect();
  }

  inspect(): ReplicaState & { readonly server: ChunkServerView } {
    return { ...this.#replica.inspect(), server: this.#server };
  }

  receive(message: Message): void {
    const { src, body } = message;
    switch (body.type) {
      case 'answer':
      case 'store':
      case 'copy':
        this.#server.serve(src, body);
        break;
      case 'beat':
        this.#master.hear(src, body);
        break;
      default:
        if (this.#front.isRequest(message)) this.#request(message);
    }
  }

  #request(message: Message): void {
    const { body } = message;
    switch (body.type) {
      case 'status':
        this.#front.reply(message, this.#status());
        break;
      case 'locate':
        this.#front.read(message, () => {
          this.#front.reply(message, this.#metadata.locate(String(body['path'])));
        });
        break;
      case 'append':
      case 'fetch':
        this.#ofChunk(message);
        break;
      default:
        this.#change(message);
    }
  }

  #change(message: Message): void {
    const { type: f, path, to, file = null, last = null } = message.body;
    const holders = f === 'extend' ? this.#master.choose() : [];
    if (holders === null) {
      this.#front.unavailable(message, 'too few nodes are there');
      return;
    }
    if (!['create', 'rename', 'delete', 'extend'].includes(f) || typeof path !== 'string') {
      this.#front.error(message, MaelstromError.notSupported, 'unknown request');
      return;
    }
    const command = { f, path, to: String(to), file, last, holders } as MetadataCommand;
    this.#front.propose(message, command, (reply) => this.#front.reply(message, reply as Body));
  }

  /** What a client asks of a chunk, once this node knows of the lease that the client names. */
  #ofChunk(message: Message): void {
    const { type, chunk: id, version, record = null } = message.body;
    const chunk = Number(id);
    const act = (): void => {
      if (type === 'append') void this.#append(message, chunk, record);
      else this.#fetch(message, chunk, Number(version));
    };
    const known = this.#metadata.chunks.get(chunk)?.lease.version ?? 0;
    if (known >= Number(version)) act();
    else this.#front.read(message, act);
  }

  async #append(message: Message, chunk: number, record: Json): Promise<void> {
    const at = await this.#server.append(chunk, record);
    if (at === 'no-lease') this.#front.unavailable(message, 'this node has no lease for the chunk');
    else if (at === 'unsure') {
      this.#front.error(message, MaelstromError.timeout, 'some of its holders may have it');
    } else this.#front.reply(message, { type: 'append_ok', at: at === 'full' ? null : at });
  }

  #fetch(message: Message, chunk: number, version: number): void {
    const { copies } = this.#server;
    const records = copies.records(chunk);
    if (records === null || (copies.extent(chunk)?.version ?? 0) < version) {
      this.#front.unavailable(message, 'this node has no such version of the chunk');
    } else this.#front.reply(message, { type: 'fetch_ok', records: records as Json });
  }

  /**
   * Gets ready for leases, by what is committed by now: after a restart the log tells of all plans
   * anew, also of those that are long over.
   */
  #prepare(): void {
    if (this.#server.planned().length === 0) return;
    this.#replica.read((outcome) => {
      if (outcome !== 'ready') return;
      for (const chunk of this.#server.planned()) {
        void this.#server.prepare(chunk).then(() => this.#tell());
      }
    });
  }

  /** Signs of life, which also tell again what may have been lost. */
  #beat(): void {
    this.#env.clock.setTimer(BEAT_MS, () => this.#beat());
    this.#prepare();
    this.#tell();
    this.#master.look();
  }

  #tell(): void {
    const { leader } = this.#replica;
    if (leader === null) return;
    const body = { type: 'beat', ...this.#server.report() } as Body;
    if (leader === this.#env.id) this.#master.hear(leader, body);
    else this.#env.send(leader, body);
  }

  /** By what is committed by now, too. */
  #collect(): void {
    this.#env.clock.setTimer(COLLECT_MS, () => this.#collect());
    this.#replica.read((outcome) => {
      if (outcome === 'ready') this.#server.collect();
    });
  }

  #status(): Body {
    const unsettled = [...this.#metadata.chunks.values()].filter(
      ({ lease, next }) => next !== null || lease.holders.length < this.#settings.replicas,
    );
    return this.#front.status({ unsettled: unsettled.length, orphans: this.#server.orphans });
  }
}

export const createFileStore: CreateProgram = (env) => new FileStore(env);

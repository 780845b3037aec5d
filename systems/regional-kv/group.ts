// Some of the nodes, which agree on some of the keys: a Raft group of their own, whose messages and
// files are kept apart from those of other groups by its name.

import { extended } from '../../src/base/json.ts';
import type { NodeEnv, NodeId, Storage } from '../../src/node/types.ts';
import { KvMachine } from '../kv/machine.ts';
import { KvServer } from '../kv/server.ts';
import { Replica } from '../raft/replica/replica.ts';
import { replicaBugs } from '../raft-kv/bugs.ts';
import { withPeers } from '../replicated/group.ts';
import type { ReplicatedLog } from '../replicated/log.ts';
import { boundedReads, type NearReads } from './bounded-reads.ts';
import { clockReads, TimedMachine } from './clock-reads.ts';
import { settingsOf } from './settings.ts';
import { GLOBAL } from './zones.ts';

export class Group {
  readonly replica: Replica;
  readonly server: KvServer;
  /** Null where every read asks the leader. */
  readonly #near: NearReads | null;

  constructor(env: NodeEnv, name: string, members: readonly NodeId[]) {
    const own = envOf(env, name, members);
    const { reads, staleMs, uncertaintyMs, sessionsMax } = settingsOf(env.options);
    const store = new KvMachine({ sessionsMax, bugs: env.bugs });
    // What only one zone has is never far.
    const isNear = name === GLOBAL && reads !== 'global';
    const machine = new TimedMachine(store);
    const isTimed = isNear && reads === 'clock';
    this.replica = new Replica(own, isTimed ? machine : store, replicaBugs(env.bugs));
    const log = this.replica;
    if (!isNear) this.#near = null;
    else if (isTimed) this.#near = clockReads(own, log, { machine, uncertaintyMs });
    else this.#near = boundedReads(own, log, staleMs);
    const near = this.#near;
    this.server = new KvServer(own, near === null ? log : withReads(log, near), store);
  }

  start(): void {
    this.replica.start();
    this.#near?.start();
  }
}

function withReads(log: ReplicatedLog, { propose, read }: NearReads): ReplicatedLog {
  return {
    prefix: log.prefix,
    get leader() {
      return log.leader;
    },
    receive: (from, message) => log.receive(from, message),
    status: () => log.status(),
    ...{ propose, read },
  };
}

function envOf(env: NodeEnv, name: string, members: readonly NodeId[]): NodeEnv {
  const own = withPeers(
    env,
    members.filter((node) => node !== env.id),
  );
  return {
    ...own,
    random: env.random.fork(name),
    storage: storageOf(env.storage, name),
    send: (dest, body) => env.send(dest, extended(body, { group: name })),
    log: (event, fields) => env.log(event, { ...fields, group: name }),
  };
}

function storageOf(storage: Storage, name: string): Storage {
  const own = (file: string): string => `${name}.${file}`;
  return {
    read: (file) => storage.read(own(file)),
    append: (file, text) => storage.append(own(file), text),
    replace: (file, text) => storage.replace(own(file), text),
    remove: (file) => storage.remove(own(file)),
    sync: () => storage.sync(),
  };
}

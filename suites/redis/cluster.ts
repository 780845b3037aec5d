// The members of a Redis Cluster, and the placement of keys on its shards.

export interface Member {
  readonly id: string;
  /** `ip:port` and `hostname:port`, either of which a redirection may name. */
  readonly addresses: readonly string[];
  readonly isSelf: boolean;
  /** A primary's own id. */
  readonly primaryId: string;
  /** Such as `0-5460`. Only primaries have slots. */
  readonly firstSlots: string | undefined;
}

/** Parses the reply to CLUSTER NODES. */
export function membersOf(reply: string): readonly Member[] {
  return reply
    .trim()
    .split(/\r?\n/)
    .map((line) => {
      const [id = '', address = '', flags = '', primary = '-', , , , , ...slots] = line.split(' ');
      const [, ip, port, hostname] = /^(\S*):(\d+)@\d+,?([^,]*)/.exec(address) ?? [];
      return {
        id,
        addresses: [`${ip}:${port}`, `${hostname}:${port}`],
        isSelf: flags.split(',').includes('myself'),
        primaryId: primary === '-' ? id : primary,
        // A slot in brackets is being migrated.
        firstSlots: slots.find((range) => !range.startsWith('[')),
      };
    });
}

/** Names the replying node's shard by its slots, which a failover does not change. */
export function shardOf(members: readonly Member[]): string | undefined {
  const self = members.find(({ isSelf }) => isSelf);
  return members.find(({ id }) => id === self?.primaryId)?.firstSlots;
}

/**
 * Workloads use a few numbered keys at a time, and replace them every few seconds, so a shard could
 * go without writes during its failover. A hash tag keeps the odd keys on one shard. The even keys
 * still test the other shards.
 */
export function clusterKey(key: string): string {
  return /[13579]$/.test(key) ? `${key}{ordeal}` : key;
}

/** Another key in the same slot. `prefix` is that of `key`, and the result starts with it too. */
export function siblingKey(key: string, suffix: string, prefix = ''): string {
  return /\{.+\}/.test(key) ? `${key}${suffix}` : `${prefix}{${key}}${suffix}`;
}

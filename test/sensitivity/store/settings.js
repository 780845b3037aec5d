// The settings of one node. switches.ts describes the values of `flaws` and `variants`.

export const { ID: id, DATA: data } = process.env;
export const flaws = new Set(process.env.FLAW.split(','));
export const variants = new Set(process.env.VARIANTS.split(','));
export const hosts = JSON.parse(process.env.HOSTS);

/** Each shard is a Raft group of SHARD_SIZE consecutive nodes. By default, there is one shard. */
export const shards = [];
for (const nodes = Object.keys(hosts); nodes.length > 0;) {
  shards.push(nodes.splice(0, Number(process.env.SHARD_SIZE ?? nodes.length)));
}
export const shard = shards.find((nodes) => nodes.includes(id));
export const peers = shard.filter((node) => node !== id);

const isLast = id === shard.at(-1);
export const isWitness = isLast && variants.has('witness');
export const isReplica = isLast && (variants.has('lagging-replica') || flaws.has('stops-applying'));

export const TIMEOUT_MS = 800;

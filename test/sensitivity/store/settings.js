// The settings of one node. switches.ts describes the values of `flaw` and `variants`.

export const { ID: id, DATA: data, FLAW: flaw } = process.env;
export const variants = new Set(process.env.VARIANTS.split(','));
export const hosts = JSON.parse(process.env.HOSTS);
export const peers = Object.keys(hosts).filter((node) => node !== id);

const isLast = id === Object.keys(hosts).at(-1);
export const isWitness = isLast && variants.has('witness');
export const isReplica = isLast && (variants.has('lagging-replica') || flaw === 'stops-applying');

export const TIMEOUT_MS = 800;

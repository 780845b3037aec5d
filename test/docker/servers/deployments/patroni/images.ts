// The stand-ins that the deployments of etcd and PostgreSQL share.

import type { StandIn } from '../../support/stand-in.ts';

/** One list, so that both images share their large base. */
const POSTGRESQL = ['postgresql-15', 'postgresql-15-repmgr', 'patroni', 'python3-etcd'];

export const etcd: StandIn = { name: 'etcd', debian: ['etcd-server', 'etcd-client'] };
export const haproxy: StandIn = { name: 'haproxy', debian: ['haproxy'] };
export const patroni: StandIn = { name: 'patroni', debian: POSTGRESQL };
export const repmgr: StandIn = { name: 'postgresql-repmgr', debian: POSTGRESQL };

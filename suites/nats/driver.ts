// The driver of NATS JetStream. The suite uses the same parts on its own stream.

import type { ServerDriver } from 'ordeal';
import { accessProblem, Session } from './connect.ts';
import { backup, changeLeader, onStream, purge } from './maintenance.ts';
import { prepareStream } from './prepare.ts';
import { setClient } from './sets.ts';
import { statusIn, whyNotReady } from './status.ts';
import { lazySyncOf } from './sync-interval.ts';

const STREAM = 'ordeal';

export const driver: ServerDriver<'set'> = {
  client(links) {
    const session = new Session(links);
    return { set: setClient(STREAM, links, session), close: () => session.close() };
  },
  status: (node, signal) => statusIn(STREAM, node, signal),
  whyNotReady,
  prepare: (cluster, signal) => prepareStream(STREAM, cluster, signal),
  accessProblem,
  maintenance: {
    purge: onStream(STREAM, purge),
    backup: onStream(STREAM, backup),
    'step-down': onStream(STREAM, changeLeader),
  },
  advice: async (cluster, signal) =>
    cluster.options['storage'] === 'memory'
      ? { 'memory-storage': true }
      : { 'sync-interval': await lazySyncOf(cluster, signal) },
};

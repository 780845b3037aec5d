// Reads the settings that select the advice in advice.ts.

import type { Document } from 'mongodb';
import type { Links } from 'ordeal';
import { withLogin } from './connection.ts';
import { isRouter, surveyOf } from './status.ts';

export async function readSettings(
  cluster: Links,
  signal: AbortSignal,
): Promise<Record<string, string | boolean>> {
  const { writeConcern, journal, readConcern, readPreference } = cluster.options;
  const isDefault = writeConcern === 'default';
  const isJournaled = !isDefault && String(journal) === 'true';
  const servers = isJournaled ? [] : await surveyOf(cluster, signal);
  const writable = servers.filter(({ hello }) => hello.isWritablePrimary);
  // The login may lack the right, and a shard may refuse it. The other advice still applies.
  const query = (node: Links, command: Document): Promise<Document | undefined> =>
    withLogin(node, signal, (client) => client.db('admin').command(command)).catch(() => undefined);
  const entry = writable.find(({ hello }) => isRouter(hello)) ?? writable[0];
  const [defaults, ...configs] = await Promise.all([
    isDefault && entry ? query(entry.node, { getDefaultRWConcern: 1 }) : undefined,
    ...writable.map(({ node }) => query(node, { replSetGetConfig: 1 })),
  ]);
  // The server omits an implicit default of `w: 1`.
  const w = isDefault ? defaults && (defaults['defaultWriteConcern']?.w ?? 1) : writeConcern;
  return {
    'write-concern':
      /^\d+$/.test(String(w)) && `${isDefault ? "the server's default, " : ''}\`w: ${w}\``,
    'majority-journal': configs.some(
      (reply) => reply?.['config'].writeConcernMajorityJournalDefault === false,
    ),
    'stale-reads':
      readPreference === 'primary'
        ? readConcern !== 'linearizable' && `readConcern: ${readConcern}`
        : `readPreference: ${readPreference}`,
  };
}

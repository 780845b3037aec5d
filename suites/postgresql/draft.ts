// The config that `ordeal init` writes for PostgreSQL, alone or under Patroni or repmgr.

import type { ServerDraft, ServiceView } from 'ordeal';
import { lacksSuperuser } from './services.ts';

/** After the detection: the promotion, a synchronous standby's reconnection, and a proxy's checks. */
const PROMOTION_S = 45;
/** A former primary runs a crash recovery, and then a rewind or a base backup. */
const REJOIN_S = 60;
/** repmgr takes 7 s to stop a standby's WAL receiver, and then waits up to 30 s for the others'. */
const DISCONNECT_S = 40;

export function draft(members: readonly ServiceView[]): ServerDraft {
  const servers = members.filter(({ env }) => env['REPMGR_NODE_TYPE'] !== 'witness');
  const standbys = servers.reduce((sum, { replicas }) => sum + replicas, 0) - 1;
  const client = { schema: 'ordeal', ...(members.some(lacksSuperuser) && { maintenance: false }) };
  if (standbys < 1) return { client };
  const detectionS = detectionSeconds(members);
  const failoverS = (detectionS ?? 0) + PROMOTION_S;
  return {
    client: { ...client, standbys },
    fields: [
      {
        comment:
          'The gate checks durability and isolation. A replaced primary may still serve stale reads.',
        values: {
          workloads: ['set', 'list-append', 'rw-register'],
          gateWorkloads: ['set', 'list-append'],
          consistency: 'serializable',
        },
      },
      {
        comment:
          'A standby that may lack commits must not take over, so a majority need not serve.',
        values: { progress: 'all' },
      },
      {
        comment: 'Time to detect a lost primary, promote a standby, and copy or rewind the data.',
        values: {
          ...(detectionS !== null && { failoverWithin: `${failoverS}s` }),
          recoverWithin: `${failoverS + REJOIN_S}s`,
          statusTimeoutMs: 1_500,
        },
      },
      {
        comment:
          'With startWithin, one failed start ends a gate. Without it, the gate replaces that cluster.',
        values: { startWithin: '3m' },
      },
      {
        comment: 'Entry points write their config files without syncing them.',
        values: { disks: { syncFirstStart: true } },
      },
    ],
  };
}

/** How long the failover manager waits for a silent primary. Null without a known manager. */
function detectionSeconds(members: readonly ServiceView[]): number | null {
  const text = members.map(({ image, settings }) => `${image}\n${settings}`).join('\n');
  // The fallbacks are the managers' defaults, and the `connect_timeout` of Bitnami's image.
  const setting = (name: string, fallback: number): number =>
    Number(
      new RegExp(`^[^#\\n]*(?<![a-z])${name}[ =:"']+(\\d+)`, 'im').exec(text)?.[1] ?? fallback,
    );
  if (/patroni|spilo/i.test(text)) return setting('ttl', 30) + 2 * setting('loop_wait', 10);
  if (!/repmgr/i.test(text)) return null;
  const attemptS = setting('reconnect_interval', 10) + setting('connect_timeout', 5);
  const disconnects = /^\s*standby_disconnect_on_failover\W+(true|on|yes|1)/m.test(text);
  return setting('reconnect_attempts', 6) * attemptS + (disconnects ? DISCONNECT_S : 0);
}

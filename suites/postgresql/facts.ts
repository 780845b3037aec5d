// The facts of PostgreSQL. This module loads no driver.

import type { ServerFacts } from 'ordeal';
import { services } from './services.ts';

/** Without a `tls` setting, the `pg` driver takes its own from the environment. */
function whyUnverified(): string | null {
  const mode = process.env['PGSSLMODE'] ?? '';
  if (mode === 'no-verify') return 'PGSSLMODE is no-verify';
  const isOff = process.env['NODE_TLS_REJECT_UNAUTHORIZED'] === '0';
  return isOff && /^(prefer|require|verify-)/.test(mode)
    ? 'NODE_TLS_REJECT_UNAUTHORIZED is 0'
    : null;
}

export const facts: ServerFacts = {
  name: 'postgresql',
  title: 'PostgreSQL',
  ports: { postgresql: 5432 },
  services,
  client: {
    workloads: ['list-append', 'rw-register', 'set', 'register', 'append'],
    packages: ['pg'],
    roles: ['leader', 'follower'],
    tellsTime: true,
    otherOptions: {},
    unrelatedPrimaries: 'prefer-first',
    settings: {
      database: { summary: 'the name of the database' },
      isolation: {
        summary: 'the isolation level of transactions',
        default: 'serializable',
        choices: ['serializable', 'repeatable-read', 'read-committed'],
      },
      reads: {
        summary: 'which nodes serve reads of single registers and lists',
        default: 'primary',
        choices: ['primary', 'standby'],
      },
    },
    // The first port may be that of a pooler, but Patroni's API serves no SQL.
    choosePort: (names) =>
      names[0] === 'port-8008' ? names.find((name) => name === 'postgresql') : undefined,
    logins: {
      // A role that was created for Ordeal takes precedence over the usual superuser.
      candidates: [{ user: 'ordeal' }, { user: 'postgres' }],
      // `pg` has no code for SASL errors.
      isRefusal: (error) =>
        /^(28...|3D000)$/.test(Object(error).code) || /^SASL:/.test(Object(error).message),
    },
    whyUnverified,
  },
};

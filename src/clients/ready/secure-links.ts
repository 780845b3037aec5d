// Applies the TLS setting and the login of a bundled client to its links.

import type { JsonObject } from '../../base/json.ts';
import type { Links, SecretLinks } from '../../config/definition.ts';
import { tlsContextOf } from '../tls/context.ts';
import type { TlsSetting } from '../tls/settings.ts';
import { withTls } from '../tls/with-tls.ts';

const sessions = new WeakMap<object, number>();
let sessionCount = 0;

/** Adds the option `session`, which identifies the run, so that its clients can share a token. */
export function secureLinks<L extends Links & Partial<SecretLinks>>(
  client: string,
  links: L,
  options: JsonObject,
): L {
  for (const secret of [options['password'], options['sentinelPassword']])
    if (typeof secret === 'string') links.conceal?.(secret);
  const { run, warnUnverified } = tlsContextOf(links);
  const tls = options['tls'] as TlsSetting | undefined;
  const cause = client === 'postgresql' && tls === undefined ? uncheckedByEnvironment() : null;
  if (cause !== null) warnUnverified(cause);
  const session = sessions.get(run) ?? sessionCount++;
  sessions.set(run, session);
  return withTls({ ...links, options: { ...links.options, ...options, session } }, tls);
}

/** Without a `tls` setting, the `pg` driver takes its own from the environment. */
export function uncheckedByEnvironment(): string | null {
  const mode = process.env['PGSSLMODE'] ?? '';
  if (mode === 'no-verify') return 'PGSSLMODE is no-verify';
  const isOff = process.env['NODE_TLS_REJECT_UNAUTHORIZED'] === '0';
  return isOff && /^(prefer|require|verify-)/.test(mode)
    ? 'NODE_TLS_REJECT_UNAUTHORIZED is 0'
    : null;
}

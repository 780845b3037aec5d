// With what a ready client gets in: as the images of these databases are told it themselves.

import { readFileSync, statSync } from 'node:fs';
import type { JsonObject } from '../../base/json.ts';
import { wordsOf } from './known-images.ts';
import type { ComposeService } from './types.ts';

/** Options of `readyClient`; they are kept nowhere. */
export function credentialsOf(client: string, service: ComposeService): JsonObject {
  if (client === 'postgresql') {
    const user = secretOf(service, 'POSTGRES_USER') ?? 'postgres';
    const database = secretOf(service, 'POSTGRES_DB') ?? user;
    const password = secretOf(service, 'POSTGRES_PASSWORD');
    return { user, database, ...(password === undefined ? {} : { password }) };
  }
  if (client !== 'redis') return {};
  const [, given] = /--requirepass\s+(\S+)/.exec(wordsOf(service).join(' ')) ?? [];
  const password = given ?? service.process.env['REDIS_PASSWORD'];
  return password === undefined ? {} : { password };
}

/** `NAME`, or what is in the secret that `NAME_FILE` leads to. */
function secretOf({ process: { env, container, files } }: ComposeService, name: string) {
  const target = env[`${name}_FILE`];
  const mount = container?.mounts.find((each) => each.target === target);
  const path = mount?.path ?? mount?.copyOf;
  const isFile = path !== undefined && statSync(path, { throwIfNoEntry: false })?.isFile();
  return (isFile ? readFileSync(path, 'utf8') : files[target ?? ''])?.trimEnd() ?? env[name];
}

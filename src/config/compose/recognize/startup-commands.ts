// The commands that a project runs by itself, as opposed to the scripts that it only mounts for an
// operator. They show whether anything forms the cluster.

import { posix } from 'node:path';
import type { ComposeService } from '../types.ts';
import { identify } from './identify.ts';
import { listsPorts } from './jobs.ts';
import { viewOf } from './service-view.ts';

const SCRIPT = /[\w.-]+\.(?:(?:ba)?sh|m?js|py|rb|sql)\b/g;
/** Names files that `SCRIPT` cannot find, as in `for f in /scripts/*`. */
const PATTERN = /\/[\w.-]*\*/;
/** The official images have these. */
const STOCK_SCRIPT = /^(docker-entrypoint|entrypoint|healthcheck)\.sh$/;
const SETUP_NAME = /init|setup|creat|bootstrap|config|form|join/i;
/** The official images of MongoDB and MySQL run its files at their first start. */
const FIRST_START = '/docker-entrypoint-initdb.d/';

/** Undefined if a member or a possible job runs something that cannot be read. */
export function startupCommands(
  members: readonly ComposeService[],
  all: readonly ComposeService[],
): string | undefined {
  const texts = all.map((service) => {
    const { text, hasUnread } = commandsOf(service);
    const { name, words } = viewOf(service);
    const isMember = members.includes(service);
    const isSetup = !isMember && SETUP_NAME.test(name);
    const isUnknownImage = isSetup && words.length === 0 && identify(service)?.kind !== 'data';
    // Whatever its name, a service without ports may be a job.
    const mayForm = isMember || isSetup || !listsPorts(service);
    return isUnknownImage || (mayForm && (hasUnread || (!isMember && PATTERN.test(text))))
      ? null
      : text;
  });
  return texts.includes(null) ? undefined : texts.join('\n');
}

function commandsOf(service: ComposeService): { text: string; hasUnread: boolean } {
  const { script, healthcheck, env, files } = viewOf(service);
  const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
  const texts = new Set([script, healthcheck, ...variables]);
  // The loop also visits the texts that it adds.
  for (const text of texts) {
    for (const [path, content] of Object.entries(files))
      if (path.startsWith(FIRST_START) || text.includes(posix.basename(path))) texts.add(content);
  }
  const known = Object.keys(files).map((path) => posix.basename(path));
  const text = [...texts].join('\n');
  const hasUnread = (text.match(SCRIPT) ?? []).some(
    (name) => !known.includes(name) && !STOCK_SCRIPT.test(name),
  );
  return { text, hasUnread };
}

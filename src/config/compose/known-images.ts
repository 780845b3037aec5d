// Recognises well-known servers among Compose services.

import type { KnownServer } from '../../clients/known-servers.ts';
import { knownServers, SENTINEL } from '../../clients/known-servers.ts';
import type { ComposeService } from './types.ts';

const PATRONI_IMAGE = /(^|-)patroni$|^spilo(-|$)/;
const PATRONI_PORTS = [5432, 8008];

/** What an image of this name runs; undefined where that is not known. */
export function knownServer(image: string): KnownServer | undefined {
  return knownServers.find(({ images }) => images.includes(shortName(image)));
}

/** Without registry, namespace and version; null if the service is built. */
export function imageNameOf({ process: { sources } }: ComposeService): string | null {
  return sources[0]?.kind === 'image' ? shortName(sources[0].name) : null;
}

function shortName(image: string): string {
  const [path = ''] = image.split('@');
  return (path.split('/').at(-1) ?? '').split(':')[0] ?? '';
}

/** A sentinel is another program of the same image. */
export function isSentinel(words: readonly string[]): boolean {
  return words.some((word) => /redis-sentinel|valkey-sentinel|--sentinel/.test(word));
}

/** Where a server listens that is known by its image. */
export function usualPorts(image: string, words: readonly string[]): readonly number[] {
  if (isSentinel(words)) return [SENTINEL];
  if (PATRONI_IMAGE.test(shortName(image)) && words.length === 0) return PATRONI_PORTS;
  return Object.values(knownServer(image)?.ports ?? {});
}

const TOOL = /\b(redis-cli|valkey-cli|etcdctl|psql|mysql|mariadb|mongosh|mongo|kafka-topics)\b/;
const SERVER = /\b(redis-server|valkey-server|sentinel|etcd|postgres|mysqld|mariadbd|mongod)\b/;

/** What a service is told to run, as far as the file says it. */
export function wordsOf({ process: { args, container } }: ComposeService): readonly string[] {
  return [...(container?.entrypoint ?? []), ...args];
}

/** Its command, and a line for each of its variables. */
export function settingsOf(service: ComposeService): string {
  const variables = Object.entries(service.process.env).map(([name, value]) => `${name}=${value}`);
  return [wordsOf(service).join(' '), ...variables].join('\n');
}

/** Whether its command names a database's command-line tool, and no server. */
export function mentionsTool(service: ComposeService): boolean {
  const words = wordsOf(service).join(' ');
  // A command of options only, such as `--user=mysql`, is passed to the image's server.
  return TOOL.test(words) && !SERVER.test(words) && !words.startsWith('-');
}

const TOOL_COMMAND = new RegExp(
  `(^|[;&|\\n]|\\s-\\w*c\\s|\\b(do|exec|then|until)\\s)\\s*([\\w/.-]*/)?${TOOL.source}(\\.sh)?(\\s|$)`,
);

/** The same, but not for a mere argument, such as `--db mysql://db/shop`. */
export function startsTool(service: ComposeService): boolean {
  return mentionsTool(service) && TOOL_COMMAND.test(wordsOf(service).join(' '));
}

/** The suite of the database that a service runs, or watches; null where there is none. */
export function databaseOf(service: ComposeService): string | null {
  const [source] = service.process.sources;
  if (source?.kind !== 'image' || mentionsTool(service)) return null;
  return knownServer(source.name)?.client ?? null;
}

/** The same, of those that clients can ask: a sentinel keeps no data. */
export function clientOfService(service: ComposeService): string | null {
  return isSentinel(wordsOf(service)) ? null : databaseOf(service);
}

/** The file name of the program in a service's command; empty if its image decides. */
export function programOf(service: ComposeService): string {
  return wordsOf(service)[0]?.split('/').at(-1) ?? '';
}

/** Patroni has no official image, and the image of its demo also runs etcd and HAProxy. */
export function runsPatroni(service: ComposeService): boolean {
  if (/^(etcd|haproxy|patronictl)$/.test(programOf(service)) || mentionsTool(service)) return false;
  return (
    PATRONI_IMAGE.test(imageNameOf(service) ?? '') ||
    'PATRONI_NAME' in service.process.env ||
    /(^|[\s/])patroni(\.py)?\s+\S+\.ya?ml/.test(wordsOf(service).join(' '))
  );
}

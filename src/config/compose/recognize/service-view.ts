// Presents a Compose service to the facts of a server.

import { posix } from 'node:path';
import type { ServiceView } from '../../../clients/ready/service-facts.ts';
import type { ComposeService } from '../types.ts';
import { withoutComments } from './comments.ts';
import { type ImageName, productImage, splitImage } from './image-names.ts';
import { builtImageOf, filesOf, secretAt } from './service-files.ts';

type Texts = Readonly<Record<string, string>>;

/** The entry point and the command, as far as the Compose file states them. */
export function wordsOf({ process: { args, container } }: ComposeService): readonly string[] {
  return [...(container?.entrypoint ?? []), ...args];
}

/** Computes a result once for each service, because grouping compares every pair. */
export function perService<T>(
  compute: (service: ComposeService) => T,
): (service: ComposeService) => T {
  const results = new WeakMap<ComposeService, T>();
  return (service) => {
    if (!results.has(service)) results.set(service, compute(service));
    return results.get(service) as T;
  };
}

/** Only what the Compose file itself states. */
export const writtenView: (service: ComposeService) => ServiceView = perService((service) =>
  createView(
    service,
    splitImage(referenceOf(service) ?? ''),
    wordsOf(service),
    service.process.env,
    {},
  ),
);

/** Includes the service's Dockerfile, config files and scripts. */
export const viewOf: (service: ComposeService) => ServiceView = perService((service) => {
  const { args, container } = service.process;
  const built = builtImageOf(service);
  const words = container?.entrypoint
    ? wordsOf(service)
    : [...(built?.entrypoint ?? []), ...(args.length > 0 ? args : (built?.command ?? []))];
  const env = { ...built?.env, ...service.process.env };
  const mounts = (container?.mounts ?? []).map(({ target }) => target);
  const name = productImage(referenceOf(service) ?? built?.bases[0] ?? '', mounts);
  const files = filesOf(
    service,
    built,
    [expand(words.join(' '), env), ...Object.values(env)].join(' '),
    name.image,
  );
  // A word with several lines is a shell script.
  const code = words.map((word) =>
    word.includes('\n') ? withoutComments(word, 'command.sh') : word,
  );
  return createView(service, name, code, env, files);
});

function referenceOf({ process: { sources } }: ComposeService): string | undefined {
  return sources[0]?.kind === 'image' ? sources[0].name : undefined;
}

/** Longer values are certificates or whole configs, which would multiply the size of a script. */
const EXPANDED_MAX = 500;

function expand(text: string, env: Texts): string {
  return text.replace(
    /\$(?:(\w+)|\{(\w+)(?::?-([^${}]*))?\})/g,
    (written, bare?: string, braced?: string, fallback?: string) => {
      const value = env[bare ?? braced ?? ''] ?? fallback;
      return typeof value === 'string' && value.length <= EXPANDED_MAX ? value : written;
    },
  );
}

/** `envsubst` puts the container's variables into config files before the server reads them. */
function withTemplatesFilled(files: Texts, command: string, env: Texts): Texts {
  if (![command, ...Object.values(files)].some((text) => /\benvsubst\b/.test(text))) return files;
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [path, expand(text, env)]));
}

function createView(
  service: ComposeService,
  image: ImageName,
  words: readonly string[],
  env: Texts,
  written: Texts,
): ServiceView {
  const { name, ports, replicas, aliases, hostname, fixedAddresses = [], process } = service;
  const [source] = process.sources;
  const command = words.join(' ');
  const files = withTemplatesFilled(written, command, env);
  const scripts = Object.keys(files).filter(
    (path) => /\.(ba)?sh$|\/[\w-]+$/.test(path) && command.includes(posix.basename(path)),
  );
  const script = expand([command, ...scripts.map((path) => files[path])].join('\n'), env).replace(
    /\\\n/g,
    ' ',
  );
  const variables = Object.entries(env).map(([key, value]) => `${key}=${value}`);
  const others = Object.entries(files).flatMap(([path, text]) =>
    scripts.includes(path) ? [] : text,
  );
  const exported = (key: string): string | undefined =>
    scripts.length === 0
      ? undefined
      : new RegExp(`^export ${key}=["']?([^\\s"'$\`]+)["']?$`, 'm').exec(script)?.[1];
  const flag = (key: string): string | undefined => {
    if (words.includes(key)) return words[words.indexOf(key) + 1];
    const pattern = new RegExp(
      `(?:^|\\s)${key.replaceAll('.', '\\.')}(?:=| +)(?:'([^']*)'|"([^"]*)"|([^\\s;]+))`,
    );
    return pattern.exec(script)?.slice(1).join('');
  };
  return {
    ...{ name, words, env, ports, replicas, files, script },
    ...image,
    isBuilt: source?.kind === 'build',
    program: posix.basename(words[0] ?? ''),
    hosts: [name, ...aliases, ...(hostname === undefined ? [] : [hostname]), ...fixedAddresses],
    healthcheck: process.healthcheck?.join(' ') ?? '',
    settings: [script, ...variables, ...others].join('\n'),
    variable: (...names) =>
      names
        .map((key) => secretAt(service, env[`${key}_FILE`]) ?? env[key] ?? exported(key))
        .find(Boolean),
    flag: (...names) => names.map(flag).find(Boolean),
  };
}

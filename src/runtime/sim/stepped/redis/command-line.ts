// Recognizes the ways in which a definition starts Redis.

import { basename } from 'node:path';
import type { ServerProcess, ServerSource } from '../../../implementation.ts';

const OFFICIAL_IMAGE = /^(?:[\w-]+[.:][\w.:-]+\/)?(?:(?:docker\/)?library\/)?redis(?:[:@][^/]*)?$/;
const PROGRAM = /^redis-(?:server|sentinel)$/;
const SHELL = /^(?:ba|da|a)?sh$/;
const WORDS = /(?:'[^']*'|"[^"\\`]*"|[^\s'"\\`;&|<>()#*?])+/g;
const VARIABLES = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g;

/**
 * The program and its arguments; `script` for a shell script that does more than start Redis; or
 * null if the process is not Redis.
 */
export function redisCommandOf(process: ServerProcess): readonly string[] | 'script' | null {
  const local = process.sources.filter(({ kind }) => kind === 'command');
  for (const source of [...local, ...process.sources]) {
    const words = wordsOf(source, process);
    if (startsRedis(words)) return words;
    const [program = '', flag = '', script = '', , ...args] = words;
    if (!SHELL.test(basename(program)) || !/^-[eux]*c$/.test(flag)) continue;
    if (!/\bredis-(?:server|sentinel)\s/.test(`${script} `)) continue;
    const expanded = expand(script, args, process.env);
    return startsRedis(expanded) ? expanded : 'script';
  }
  return null;
}

function startsRedis([program = '']: readonly string[]): boolean {
  return PROGRAM.test(basename(program));
}

function wordsOf(source: ServerSource, { args, container }: ServerProcess): readonly string[] {
  if (source.kind === 'command') return [source.path, ...args];
  if (source.kind === 'debian') return [basename(source.program), ...args];
  if (source.kind !== 'image' || !OFFICIAL_IMAGE.test(source.name)) return [];
  const entrypoint = source.program === undefined ? container?.entrypoint : [source.program];
  const words = [...(entrypoint ?? []), ...args];
  if (words[0]?.endsWith('docker-entrypoint.sh')) words.shift();
  const [first, ...rest] = words;
  // The rule of the image's entry point.
  if (first === undefined || /^-|\.conf$/.test(first)) return ['redis-server', ...words];
  return [basename(first), ...rest];
}

/** The words of one simple command, or none if the script uses more of the shell. */
function expand(
  script: string,
  args: readonly string[],
  env: ServerProcess['env'],
): readonly string[] {
  const line = script
    .replaceAll('\\\n', '')
    .trim()
    .replace(/^exec +/, '');
  if (/[^ \t]/.test(line.replace(WORDS, ''))) return [];
  let isSimple = true;
  const expandPart = (part: string): string => {
    if (part.startsWith("'")) return part.slice(1, -1);
    const isQuoted = part.startsWith('"');
    const text = isQuoted ? part.slice(1, -1) : part;
    const value = text.replace(VARIABLES, (_, bare, braced) => env[bare ?? braced] ?? '');
    const needsSplitting = !isQuoted && /^$|\s/.test(value);
    if (needsSplitting || text.replace(VARIABLES, '').includes('$')) isSimple = false;
    return value;
  };
  const words = (line.match(WORDS) ?? []).flatMap((word) =>
    word === '"$@"' ? args : word.replace(/'[^']*'|"[^"]*"|[^'"]+/g, expandPart),
  );
  return isSimple ? words : [];
}

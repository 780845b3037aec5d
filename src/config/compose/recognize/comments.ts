// Removes the comments from a service's config files and scripts, by the rules of each format.

import { posix } from 'node:path';
import type { CommentSyntax } from '../../../clients/ready/service-facts.ts';
import { isImageOf } from '../../../registry/images.ts';
import { servers } from '../../../registry/servers.ts';

/** Patterns may take quadratic time on a line, and no setting is this long. */
const LINE_MAX = 2_000;
/** In every format, because a script often contains the text of another file. */
const COMMENT_LINE = /^\s*(#|\/\/|-- |$)/;
const QUOTED = /\\.|"(\\.|[^"\\\n])*"|'[^'\n]*'/;

/** Also nginx, and the default. */
const SHELL: CommentSyntax = { comment: /(?<![^\s;])#.*/, literal: QUOTED };
const HASH_ANYWHERE: CommentSyntax = { comment: /#.*/, literal: QUOTED };

const BY_EXTENSION: readonly (readonly [RegExp, CommentSyntax])[] = [
  [/^(ba)?sh$/, SHELL],
  // A quote inside a plain scalar opens no string.
  [/^ya?ml$/, { comment: /(?<!\S)#.*/, literal: /(?<!\w)("(\\.|[^"\\\n])*"|'[^'\n]*')/ }],
  [/^toml$/, HASH_ANYWHERE],
  [/^cnf$/, { comment: /#.*|^[ \t]*;.*/, literal: QUOTED }],
  [/^ini$/, { comment: /^[ \t]*;.*/ }],
  [/^properties$/, { comment: /^[ \t]*!.*/ }],
  [
    /^js$/,
    {
      comment: /\/\/.*|\/\*[\s\S]*?(\*\/|(?![\s\S]))/,
      literal: /"(\\.|[^"\\\n])*"|'(\\.|[^'\\\n])*'|`[^`\n]*`/,
    },
  ],
  [/^hcl$/, { comment: /(#|\/\/).*|\/\*[\s\S]*?(\*\/|(?![\s\S]))/, literal: QUOTED }],
  // MySQL executes a comment that begins with `/*!`.
  [
    /^sql$/,
    { comment: /--.*|(?<!\S)#(?!\S).*|\/\*(?!!)[\s\S]*?(\*\/|(?![\s\S]))/, literal: QUOTED },
  ],
];

/** `names` are those of the service's image and programs, which show whose format a `.conf` file has. */
export function withoutComments(text: string, path: string, names: readonly string[] = []): string {
  const lines = text.includes('\0') ? [] : text.split(/\r\n?|\n/);
  const { comment, literal = /(?!)/ } = syntaxOf(path, text, names);
  const pattern = new RegExp(`(${literal.source})|[ \\t]?(?:${comment.source})`, 'gm');
  return lines
    .filter((line) => line.length <= LINE_MAX)
    .join('\n')
    .replace(pattern, (_, kept?: string) => kept ?? '')
    .split('\n')
    .filter((line) => !COMMENT_LINE.test(line))
    .join('\n');
}

function syntaxOf(path: string, text: string, names: readonly string[]): CommentSyntax {
  const extension = posix.extname(path.replace(/\.te?mpl(ate)?$/, '')).slice(1);
  const [, known] = BY_EXTENSION.find(([pattern]) => pattern.test(extension)) ?? [];
  if (known !== undefined) return known;
  if (text.startsWith('#!') || extension === '') return SHELL;
  // One image may run several programs, so the file's own name and directory decide first.
  for (const name of [...path.split(/[/._-]/).reverse(), ...names]) {
    if (name === 'haproxy') return HASH_ANYWHERE;
    const { services } =
      servers.find(
        ({ services }) =>
          services && (isImageOf(services.images, name) || services.programs?.test(name)),
      ) ?? {};
    if (services !== undefined) return services.comments?.[extension] ?? SHELL;
  }
  return SHELL;
}

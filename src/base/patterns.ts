// Reads a user's pattern that is written as a JavaScript literal, such as `/text/i`. Paths such as
// `/api/`, `/api/ui` and `/var/lib` have the same form, and keep their slashes.

const LITERAL = /^\/(.+)\/([gimsu]*)$/s;
/** These flags are unlikely to be the last part of a path, unlike `ui`, `msg` or `us`. */
const COMMON_FLAGS = /^(?:i|g|gi|ig|gm|im|gim)$/;
const ORDERED_FLAGS = /^g?i?m?s?u?$/;
/** A space, an anchor, an escaped slash, or a word that is usual in a log and not in a path. */
const NOT_A_PATH = / |\\[s/]|^\^|\$$|[Pp]anic|[Ff]atal|PANIC|FATAL|ERROR|\wError|Exception/;
const ESCAPE_OR_CLASS = /\\.|\[(?:\\.|[^\]\\])*\]/g;

function literalIn(
  text: string,
  mayBePath = true,
): { readonly source: string; readonly flags: string } | null {
  const [, source, flags = ''] = (text.startsWith('/') && LITERAL.exec(text)) || [];
  if (source === undefined) return null;
  const signs = [COMMON_FLAGS.test(flags), NOT_A_PATH.test(source.replace(/\[.*?\]/g, '.'))];
  const hasInnerSlash = source.replace(ESCAPE_OR_CLASS, '').includes('/');
  signs.push(!mayBePath && ORDERED_FLAGS.test(flags));
  const isLiteral = signs.filter(Boolean).length > (hasInnerSlash ? 1 : 0);
  // With `g`, a test would continue at the position of the previous match.
  return isLiteral ? { source, flags: flags.replace('g', '') } : null;
}

/** For a field that takes a regular expression. Throws a `SyntaxError`. */
export function compilePattern(text: string, addedFlags = ''): RegExp {
  const { source, flags } = literalIn(text) ?? { source: text, flags: '' };
  return new RegExp(source, [...new Set(flags + addedFlags)].join(''));
}

/** A folder's name does not identify a panic, so `/deadlock/` is a literal too. */
export function compilePanicPattern(text: string): RegExp {
  const { source, flags } = literalIn(text, false) ?? { source: text, flags: '' };
  return new RegExp(source, flags);
}

/** For a field that takes plain text or a glob. Null unless the text is a valid literal. */
export function literalPattern(text: string): RegExp | null {
  if (literalIn(text) === null) return null;
  try {
    return compilePattern(text);
  } catch {
    return null;
  }
}

/** Whether `text` contains `wanted`, or matches it if it is a literal. */
export function containsOrMatches(text: string, wanted: string): boolean {
  return text.includes(wanted) || literalPattern(wanted)?.test(text) === true;
}

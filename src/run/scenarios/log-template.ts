// Reduces a log line to its message without values, which is the same on every node and in every run.

import { stripVTControlCharacters } from 'node:util';
import type { Secrets } from '../../base/secrets/secrets.ts';
import { sanitize } from '../../base/text.ts';

const READ_LENGTH_MAX = 600;
const WORDS_MAX = 10;
const LEVEL = /^(trace|debug|dbg|info|inf|notice|note|log|warn|wrn|warning|err|error|[A-Z])$/i;
const DATE_WORD =
  /^(Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|UTC|GMT|AM|PM)$/;
/** The message field of JSON and logfmt. */
const MESSAGE = /(?:"(?:@?message|msg|M)"\s*:\s*|(?:^|\s)(?:msg|message)=)"((?:[^"\\]|\\.)*)/;
/** The message of TiKV and TiDB: `[time] [INFO] [raft.rs:12] ["message"] [key=value]`. */
const BRACKETED_MESSAGE = /^\[[^\]]*\] \[[A-Z]+\] \[[^\]]*\] \[(?:"((?:[^"\\]|\\.)*)|([^\]=]*)\])/;
/** ClickHouse's thread, query and level: `time [ 42 ] {query} <Information> `. */
const QUERY_HEADER = /^[^[]*\[ \d+ \] \{[^}]*\} <\w+> /;
const ENCLOSED = /"(?:[^"\\]|\\.)*"?|(?<!\w)'[^']*'?|`[^`]*`?|\[[^\]]*\]?|\{.*|\([^)]*\)?|<[^>]*>/g;
/** Whatever follows such a word may be a secret that Ordeal does not know. */
const SENSITIVE = /passw|passphrase|pwd|secret|token|credential|bearer|auth|cookie|key$/i;
/** The same in quotes or brackets, where `auth` is usually the name of a logger. */
const SENSITIVE_LABEL = /(?:passw\w{0,3}|passphrase|pwd|secret|token|credentials?|cookie|key)\W$/i;
/** `snapshot`, `LEADING`, `pre-vote` and `MsgVoteResp`, but neither `n1` nor `xKqPzW`. */
const WORD = /^(?:[A-Z]+|[A-Z]?[a-z]+(?:[A-Z][a-z]+){0,4})(?:['_-](?:[A-Z]+|[A-Z]?[a-z]+)){0,4}$/;
const WORD_LENGTH_MAX = 28;
const HEXADECIMAL = /^[a-f]{6,}$/i;

/** Null for a line without words, and for the continuation of a stack trace. */
export function logTemplate(
  line: string,
  nodes: readonly string[],
  secrets?: Secrets,
): string | null {
  if (/^\s+(at |File )|^\t/.test(line)) return null;
  const plain = stripVTControlCharacters(line);
  const safe = (secrets?.redact(plain) ?? plain).slice(0, READ_LENGTH_MAX);
  const message = sanitize(messageIn(safe).replace(/\s/g, ' '));
  const words: string[] = [];
  // Python's default format is `INFO:logger:message`.
  for (const token of message
    .replace(/^[A-Z]+:[\w.]+:/, '')
    .replace(ENCLOSED, (text) => (SENSITIVE_LABEL.test(text) ? ' *secret ' : ' * '))
    .split(' ')) {
    const bare = token.replace(/[.,:;!?]+$/, '');
    const isWord = isPlainWord(bare) && !nodes.includes(bare);
    if (isWord && (words.length > 0 || !LEVEL.test(bare))) words.push(token);
    else if (token !== '' && words.length > 0 && words.at(-1) !== '*') words.push('*');
    if (words.length >= WORDS_MAX || SENSITIVE.test(bare)) break;
  }
  return words.join(' ').replace(/[ *.,:;]+$/, '') || null;
}

function messageIn(line: string): string {
  const [, quoted, bare] = BRACKETED_MESSAGE.exec(line) ?? MESSAGE.exec(line) ?? [];
  return quoted ?? bare ?? line.replace(QUERY_HEADER, '');
}

function isPlainWord(text: string): boolean {
  return (
    text.length <= WORD_LENGTH_MAX &&
    WORD.test(text) &&
    !DATE_WORD.test(text) &&
    !HEXADECIMAL.test(text)
  );
}

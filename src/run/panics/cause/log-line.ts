// Reads the severity and the message of a log line, in the common text and structured formats.

import { servers } from '../../../registry/servers.ts';

export type Severity = 'routine' | 'warning' | 'error' | 'fatal';

/** Programs also log at the level `critical` and continue, so it is not fatal. */
const LEVELS: Readonly<Record<Severity, string>> = {
  routine: 'trace|trc|debug|dbg|info|inf|information|notice|note|system|[din]\\d?|[123]0',
  warning: 'warning|warn|wrn|w|40',
  error: 'error|err|eror|erro|severe|critical|crit|alert|e|50',
  fatal: 'fatal|fata|ftl|panic|emerg|[fc]|60',
};
const SEVERITIES = Object.entries(LEVELS).map(
  ([severity, names]) => [severity as Severity, new RegExp(`^(${names})$`, 'i')] as const,
);

/** Enough for a time, a host and a long thread name. It also bounds the time for each line. */
const HEADER_LENGTH_MAX = 200;
/** Besides its numbers and brackets, a header may name a host and a program. */
const HEADER_WORDS_MAX = 2;
/** `[error]`, `<Error>`, `ERROR`, a leading `error:`, and a letter such as in `E | `. */
const LEVEL =
  /[[<] ?([a-zA-Z]{3,11}) *[\]>]|\b([A-Z]{3,8})\b|^([a-zA-Z]{4,7})(?= error:|:)|(?<= )([A-Z]) \| /g;
const DATE_WORD =
  /^(Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|UTC|GMT)$/;
const GLOG_HEADER = /^([IWEF])\d{4,8} [\d:. ]+ \S+:\d+\]? /;
/** The fields between a level and its message: threads, source positions and a logger's class. */
const LATER_FIELDS =
  /^( *(\[main\]|\[(?!")(?=[^\s\]]*[\d.:@])\S* *\]|---|(\w+\.)*[A-Z]+[a-z][\w$]* -(?= )|-(?= )))+/;

const JSON_LEVEL = /"(?:@?level|log\.level|levelname|lvl|severity|s|L)": ?"?(\w+)/;
/** The names of the fields that have a message or an error, such as `msg` and `root_cause`. */
const MESSAGE_KEY =
  '@?msg|@?message|(?:[a-z]+[._])?(?:err|error|exception|reason|cause)|error[._](?:msg|message)|details?';
const JSON_KEYS = [
  ...[MESSAGE_KEY, 'M', 'text'],
  ...servers.flatMap(({ logs }) => logs?.errorFields ?? []),
];
/** Not `JSON.parse`, because a long line has been clipped. */
const JSON_FIELD = new RegExp(`"(?:${JSON_KEYS.join('|')})": ?"((?:[^"\\\\]|\\\\.)+)`, 'g');
const JSON_CAUSE = /\\nCaused by: ((?:[^"\\]|\\[^n])+)/g;
const LOGFMT_LEVEL = /^(?:[\w.]+=(?:"[^"]*"|[^\s"]*) )*?(?:level|lvl)="?(\w+)/;
const LOGFMT_FIELD = new RegExp(
  `\\b(?:${MESSAGE_KEY}|path|file)=(?:"((?:[^"\\\\]|\\\\.)*)|([^\\s\\]]+))`,
  'g',
);
/** An id omits quoted words as values, but these are part of the message. */
const QUOTED_FIELD = new RegExp(`\\b(${MESSAGE_KEY})(=|": ?)"((?:[^"\\\\]|\\\\.)*)"`, 'g');
/** The format of TiKV and TiDB, after its header: `["message"] [key=value]`. */
const BRACKETED_MESSAGE = /^ *\["((?:[^"\\]|\\.)*)/;

const HEADERS = servers.flatMap(({ logs }) => logs?.header ?? []);
const CAUSES = servers.flatMap(({ logs }) => logs?.cause ?? []);

/** Null if the line has no level. */
export function severityOf(line: string): Severity | null {
  const level = line.startsWith('{')
    ? JSON_LEVEL.exec(line)
    : (GLOG_HEADER.exec(line) ?? LOGFMT_LEVEL.exec(line));
  return level ? severityNamed(level[1]) : (findLevel(line)?.severity ?? null);
}

/** Whether a server's facts declare that this line states why the server ends. */
export function isDeclaredCause(line: string): boolean {
  return CAUSES.some((pattern) => pattern.test(line));
}

/** The message and the error, without the header. Replace secrets first, because this cuts text. */
export function messageOf(line: string): string {
  const declared = CAUSES.map((pattern) => pattern.exec(line)?.[1]).find(Boolean);
  const message = declared ?? (line.startsWith('{') ? jsonMessage(line) : textMessage(line));
  return (message || line).replace(QUOTED_FIELD, '$1$2$3').replaceAll('\\"', '"').trim();
}

function jsonMessage(line: string): string {
  const root = [...line.matchAll(JSON_CAUSE)].at(-1)?.[1];
  const fields = [...line.matchAll(JSON_FIELD)].map(([, value = '']) => firstLineOf(value));
  return root ?? [...new Set(fields)].join(': ');
}

/** A field may continue with a stack trace. */
function firstLineOf(value: string): string {
  return value.split('\\n').find(Boolean) ?? '';
}

function textMessage(line: string): string {
  if (LOGFMT_LEVEL.test(line)) return logfmtFields(line).join(': ');
  const text = [GLOG_HEADER, ...HEADERS].reduce((rest, header) => rest.replace(header, ''), line);
  const level = findLevel(text);
  if (level === null || level.isInMessage) return text;
  const rest = text.slice(level.end).replace(LATER_FIELDS, '');
  const [bracketed = '', message] = BRACKETED_MESSAGE.exec(rest) ?? [];
  if (message === undefined) return `${level.text}${rest}`;
  return [message, ...logfmtFields(rest.slice(bracketed.length))].join(': ');
}

function logfmtFields(text: string): readonly string[] {
  return [...text.matchAll(LOGFMT_FIELD)].map(([, quoted, bare]) =>
    firstLineOf(quoted ?? bare ?? ''),
  );
}

interface Level {
  readonly severity: Severity;
  readonly text: string;
  readonly end: number;
  /** Words precede it, but no time does, as in "wal: CRC ERROR". So they are not a header. */
  readonly isInMessage: boolean;
}

function findLevel(line: string): Level | null {
  for (const match of line.slice(0, HEADER_LENGTH_MAX).matchAll(LEVEL)) {
    const severity = severityNamed(match.slice(1).find(Boolean));
    if (severity === null) continue;
    const before = line.slice(0, match.index);
    const words = before
      .replace(/\[.*\]/, ' ')
      .split(/\s+/)
      .filter((word) => /^\D*[a-z]\D*$/i.test(word) && !DATE_WORD.test(word));
    if (words.length > HEADER_WORDS_MAX) return null;
    const isInMessage = words.length > 0 && !/\d:\d\d/.test(before);
    return { severity, text: match[0], end: match.index + match[0].length, isInMessage };
  }
  return null;
}

function severityNamed(level = ''): Severity | null {
  return SEVERITIES.find(([, names]) => names.test(level))?.[0] ?? null;
}

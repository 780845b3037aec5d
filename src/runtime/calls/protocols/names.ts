// Removes ids and other values from paths, keys and identifiers.

/** A call's name is cut at this length. */
export const NAME_LENGTH_MAX = 120;

const ID = '{id}';
const TEXT_LENGTH_MAX = 1_000;
const VERSION = /^(v\d{1,2}(\.\d{1,2})?((alpha|beta)\d?)?|oauth2|s3|2fa|i18n)$/;
const WORD = /^([a-z]{1,20}|([a-z]{2,15})?([A-Z][a-z]{2,15}|By|Id|To){1,5})$/;
/** Hexadecimal without a digit, or unpronounceable. */
const RANDOM = /^[a-f]{6,}$|[b-df-hj-np-tv-xz]{6}/;
const EXTENSION = /\.(json|xml|html?|php|txt|csv|js|css|png|jpe?g|svg|pdf|git)$/;
const UUID = /[\da-f]{8}([-_][\da-f]{4}){3}[-_][\da-f]{12}/gi;
/** The next segment is a secret, even if it looks like a word. */
const BEFORE_SECRET = /^(tokens?|secrets?|passwords?|sess|sessions?|api[-_]?keys?)$/i;
/** `;` and `*` have a meaning in a call's name, `@` marks an address, and U+FFFD another encoding. */
const SHOWABLE = /^[^\p{C}\p{Zl}\p{Zp};*@\ufffd]{1,128}$/u;
/** These digits are not ids. */
const TERM = /^(i18n|l10n|a11y|2fa|3ds?|x509|base64|sha(256|512))$/i;

/** `/orders/17/pay?key=x` becomes `/orders/{id}/pay`. */
export function pathPattern(target: string): string {
  const path = target.replace(/[?#].*/s, '').replace(/^\w+:\/\/[^/]*/, '');
  if (path === '' || path === '*') return path || '/';
  const segments = path.slice(0, TEXT_LENGTH_MAX).split('/');
  return segments
    .map((segment, index) =>
      isPlain(segment.replace(EXTENSION, ''), segments[index - 1]) ? segment : ID,
    )
    .join('/');
}

/** For keys, channels and queues: `order:17` becomes `order:{id}`. */
export function keyPattern(key: string): string {
  const parts = key
    .slice(0, TEXT_LENGTH_MAX)
    .replace(UUID, '0')
    .replace(/[{}]/g, '')
    // E-mail addresses, Base64 and binary ids contain separators, so they are replaced as a whole.
    .replace(/[^:]+/g, (part) => (/[^\w./-]/.test(part) ? '0' : part))
    .split(/([:./])/);
  return parts
    .map((part, index) => {
      if (index % 2 === 1 || isPlain(part, parts[index - 2])) return part;
      const prefix = /^([a-z_-]{3,})[-_](?=[a-z]*\d[a-z\d_-]*$)/.exec(part);
      return prefix !== null && isPlain(prefix[1]!, parts[index - 2]) ? prefix[0] + ID : ID;
    })
    .join('')
    .replace(/\{id\}([:./]+\{id\})+/g, ID);
}

/** Decodes text that has a character for each byte. */
export function utf8Of(bytes: string): string {
  return Buffer.from(bytes, 'latin1').toString();
}

/** For tables and collections: `events_2031_04` becomes `events_{id}`, and `Order Details` is quoted. */
export function tablePattern(name: string): string {
  if (!SHOWABLE.test(name)) return ID;
  const pattern = name
    .replace(UUID, '0')
    .replace(/[a-z\d]+/gi, (part) => (TERM.test(part) ? part : identifierPattern(part)))
    .replace(/\{id\}([_-]\{id\})+/g, ID);
  return /^[\p{L}\p{M}\w$.-]+$/u.test(name) ? pattern : `"${pattern.replaceAll('"', '""')}"`;
}

/** A coarser pattern, for shapes and former names. Saved plans depend on it. */
export function identifierPattern(identifier: string): string {
  if (!/^[\w$.-]{1,128}$/.test(identifier)) return ID;
  return identifier
    .replace(UUID, '0')
    .replace(/[a-z\d]+/gi, (part) =>
      /^[a-z]+(\d[a-z]*)?$/i.test(part) && !/^[a-f\d]{7,}$/.test(part) ? part : ID,
    )
    .replace(/\{id\}([_-]\{id\})+/g, ID);
}

/** For operations and methods, which programmers name: `order_1234` becomes `order_{id}`. */
export function operationPattern(name: string): string {
  if (!/^[\w$./:-]{1,100}$/.test(name)) return ID;
  return name
    .replace(UUID, '0')
    .replace(/[a-z\d]+/gi, (part) => (/^[a-z]+(\d{1,2}[a-z]*)?$/i.test(part) ? part : ID));
}

/** Matches any of the patterns, which are separated by white space. */
export function anyOf(patterns: string): RegExp {
  return new RegExp(`^(${patterns.split(/\s+/).join('|')})$`);
}

function isPlain(segment: string, previous = ''): boolean {
  if (segment === '') return true;
  if (segment.length > 40 || BEFORE_SECRET.test(previous)) return false;
  const words = segment.replace(/^[._]+/, '').split(/[-_]+/);
  return words.every((word) => VERSION.test(word) || (WORD.test(word) && !RANDOM.test(word)));
}

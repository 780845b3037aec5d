// Splits SQL text into statements and tokens, and discards its values and comments.

export interface SqlDialect {
  readonly isMysql: boolean;
  /** Whether a backslash escapes the next character in an ordinary string. */
  readonly hasBackslashEscapes: boolean;
}

export interface SqlTokens {
  /** The statement's offset in the text. */
  readonly start: number;
  /** Words are in lower case, quoted identifiers start with `"`, and every value is `?`. */
  readonly tokens: readonly string[];
  /** The offset of each token in the text. */
  readonly offsets: readonly number[];
}

const NESTING_MAX = 64;
const NUMBER = /0[xbo][\da-f_]+|(?:\d[\d_]*\.?\d*|\.\d+)(?:e[-+]?\d+)?|\$\d+/iy;
const WORD = /[a-z_\x80-\xff][\w$\x80-\xff]*/iy;
const DOLLAR_QUOTE = /\$(?:[a-z_\x80-\xff][\w\x80-\xff]*)?\$/iy;
const STRING_START = /(?:[ebxn]|u&|_(?:binary|utf8\w{0,3}|latin1) ?)?'/iy;
const POSTGRES_SPACE = /[\0- ]+|--[^\r\n]*/y;
const MYSQL_SPACE = /[\0- ]+|(?:#|--(?=[\0- ]|$))[^\n]*/y;
/** A sign after one of these tokens belongs to the number. */
const BEFORE_SIGN =
  /^([-+*/%=<>(,[]|select|where|and|or|not|when|then|else|between|limit|offset|interval|to|default)$/;

export function splitStatements(text: string, dialect: SqlDialect): SqlTokens[] {
  const statements: SqlTokens[] = [];
  let [start, tokens, offsets]: [number, string[], number[]] = [0, [], []];
  let hasBody = false;
  for (let at = 0; at < text.length;) {
    const [token, end] = readToken(text, at, dialect);
    if (token === ';' && !hasBody) {
      if (tokens.length > 0) statements.push({ start, tokens, offsets });
      [start, tokens, offsets] = [end, [], []];
    } else if (token !== '') {
      // The semicolons in a routine's body do not end its definition.
      hasBody ||=
        token === 'atomic'
          ? /^(begin|not)$/.test(tokens.at(-1) ?? '')
          : token === 'begin' && tokens[0] === 'create';
      if (
        token === '?' &&
        /^[-+]$/.test(tokens.at(-1) ?? '') &&
        BEFORE_SIGN.test(tokens.at(-2) ?? '')
      )
        tokens.pop();
      offsets[tokens.length] = at;
      tokens.push(token);
    }
    at = end;
  }
  return tokens.length > 0 ? [...statements, { start, tokens, offsets }] : statements;
}

/** The tokens as text in which equal neighbours in a list appear once, so its length has no effect. */
export function collapseLists(tokens: readonly string[]): string {
  const outer: { items: string[]; item: string }[] = [];
  let list: (typeof outer)[number] = { items: [], item: '' };
  const endItem = (): void => {
    if (list.items.at(-1) !== list.item) list.items.push(list.item);
    list.item = '';
  };
  for (const token of tokens) {
    if (token === ',') endItem();
    else if ((token === '(' || token === '[') && outer.length < NESTING_MAX) {
      outer.push(list);
      list = { items: [], item: '' };
    } else if ((token === ')' || token === ']') && outer.length > 0) {
      endItem();
      const group = `(${list.items.join(',') || ' ?'})`;
      list = outer.pop()!;
      const isRepeatedRow = list.item === '' && list.items.at(-1)?.endsWith(group) === true;
      list.item = isRepeatedRow ? list.items.pop()! : list.item + group;
    } else list.item += ` ${token === 'default' ? '?' : token}`;
  }
  // An unclosed list is the end of a statement that was longer than the window.
  list = outer[0] ?? list;
  if (list.item !== '') endItem();
  return list.items.join(',');
}

export function isIdentifier(token: string): boolean {
  return /^["a-z_\x80-\xff]/.test(token);
}

/** Spaces and comments are the empty token. */
function readToken(text: string, at: number, dialect: SqlDialect): [token: string, end: number] {
  const { isMysql, hasBackslashEscapes } = dialect;
  const first = text.charAt(at);
  if ('(),;='.includes(first)) return [first, at + 1];
  const space = matchAt(isMysql ? MYSQL_SPACE : POSTGRES_SPACE, text, at);
  if (space !== undefined) return ['', at + space.length];
  if (text.startsWith('/*', at)) return ['', endOfComment(text, at, !isMysql)];
  const opening = isMysql && first === '"' ? first : matchAt(STRING_START, text, at);
  if (opening !== undefined)
    return [
      '?',
      endOfQuote(text, at + opening.length - 1, hasBackslashEscapes || /^e/i.test(opening)),
    ];
  if (first === (isMysql ? '`' : '"')) {
    const end = endOfQuote(text, at, false);
    return [`"${text.slice(at + 1, end - 1)}`, end];
  }
  const word = matchAt(WORD, text, at)?.toLowerCase();
  if (word !== undefined) return [/^(null|true|false)$/.test(word) ? '?' : word, at + word.length];
  const number = matchAt(NUMBER, text, at);
  if (number !== undefined) return ['?', at + number.length];
  const tag = isMysql ? undefined : matchAt(DOLLAR_QUOTE, text, at);
  if (tag === undefined) return [first, at + 1];
  const closing = text.indexOf(tag, at + tag.length);
  return ['?', closing < 0 ? text.length : closing + tag.length];
}

function matchAt(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0];
}

function endOfQuote(text: string, start: number, hasEscapes: boolean): number {
  for (let at = start + 1; at < text.length; at++) {
    if (hasEscapes && text[at] === '\\') at++;
    else if (text[at] === text[start] && text[++at] !== text[start]) return at;
  }
  return text.length;
}

function endOfComment(text: string, start: number, canNest: boolean): number {
  let [at, depth] = [start + 2, 1];
  while (at < text.length && depth > 0) {
    const change = text.startsWith('*/', at) ? -1 : Number(canNest && text.startsWith('/*', at));
    depth += change;
    at += change === 0 ? 1 : 2;
  }
  return at;
}

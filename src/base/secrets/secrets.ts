// The secrets of one run, and their replacement in text. docs/reference/secrets.md has the rules.

import { encodingsOf } from './encodings.ts';
import { LENGTH_MIN, TextIndex } from './text-index.ts';

const NUMBER = /^[-+]?\d{0,20}(\.\d{1,20})?$/;
const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;
const MARKERS = /(\[redacted(?:-[\d.]+)?\])/;
/** Each action may get new tokens. With their encodings, this many take about 200 MB. */
const CAPACITY = { values: 100_000, length: 16e6 };

/** What a run knows before it starts. */
export interface KnownSecrets {
  readonly values: readonly string[];
  /** The names of nodes, operations and so on, which must stay readable. */
  readonly names: readonly string[];
}

export class Secrets {
  /** Called with each new secret. */
  onConceal: (value: string) => void = () => undefined;
  /** Whether a secret was dropped, because there were too many. */
  hasOverflowed = false;
  readonly #names: readonly string[];
  readonly #values = new Set<string>();
  readonly #published = new Set<string>();
  /** Each encoding of each secret has its own marker, so different texts stay different. */
  #index: TextIndex<string> | null = null;
  #hasJsonEscapes = false;
  #length = 0;

  constructor({ values, names }: KnownSecrets = { values: [], names: [] }) {
    this.#names = names;
    for (const value of values) this.conceal(value);
  }

  get isEmpty(): boolean {
    return this.#index === null;
  }

  /** A copy that is made from this assigns the same markers. */
  get known(): KnownSecrets {
    return { values: [...this.#values], names: this.#names };
  }

  /** Why a value cannot be hidden, or null if it can. */
  obstacle(value: string): string | null {
    if (value.trim().length < LENGTH_MIN) return `is shorter than ${LENGTH_MIN} characters`;
    if (NUMBER.test(value)) return 'is a number';
    return this.#names.some((name) => name.includes(value))
      ? 'is part of a name in the test'
      : null;
  }

  conceal(given: string): void {
    if (this.#values.has(given) || this.obstacle(given) !== null) return;
    if (this.#values.size >= CAPACITY.values || this.#length + given.length > CAPACITY.length) {
      // A copy in another thread must overflow too.
      if (!this.hasOverflowed) this.onConceal(given);
      this.hasOverflowed = true;
      return;
    }
    this.#length += given.length;
    // A slice of a response would keep all of the response in memory.
    const value = JSON.parse(JSON.stringify(given)) as string;
    const number = this.#values.add(value).size;
    this.#index ??= new TextIndex();
    if (UUID.test(value)) {
      // Checkers find UUIDs inside text, in either case.
      const marker = `ffffffff-ffff-ffff-ffff-${String(number).padStart(12, '0')}`;
      this.#index.add(value.toLowerCase(), marker);
      this.#index.add(value.toUpperCase(), marker.toUpperCase());
    }
    for (const [place, form] of encodingsOf(value).entries()) {
      if (this.obstacle(form) !== null) continue;
      this.#index.add(form, `[redacted-${number}${place === 0 ? '' : `.${place}`}]`);
      this.#hasJsonEscapes ||= JSON.stringify(form).length > form.length + 2;
    }
    this.onConceal(value);
  }

  /** Stops hiding the secrets in a text that Ordeal generated, such as the id of an action. */
  publish(text: string): void {
    this.#replace(text, false, (marker) => this.#published.add(marker.toLowerCase()));
  }

  /** For messages. Also replaces the start of a secret that was clipped with an ellipsis. */
  redact(text: string): string {
    return this.#replace(text, true);
  }

  /** For data: equal texts stay equal, and different texts stay different. */
  redactExactly(text: string): string {
    return this.#replace(text, false);
  }

  /** False if no string in this JSON text has a secret, which saves parsing it. */
  mayBeIn(json: string): boolean {
    return (this.#hasJsonEscapes && json.includes('\\')) || this.redact(json) !== json;
  }

  #replace(text: string, findsClipped: boolean, onFound?: (marker: string) => void): string {
    const index = this.#index;
    if (index === null) return text;
    const replaceIn = (part: string): string => {
      let result = '';
      let copied = 0;
      let at = index.nextCandidate(part, 0);
      while (at >= 0) {
        const { value: marker, end, prefixEnd } = index.matchAt(part, at);
        if (marker !== undefined) onFound?.(marker);
        const isClipped =
          part[prefixEnd] === '…' && prefixEnd > end && prefixEnd - at >= LENGTH_MIN;
        if (findsClipped && isClipped) {
          result += `${part.slice(copied, at)}[redacted]`;
          copied = prefixEnd;
        } else if (marker !== undefined && !this.#published.has(marker.toLowerCase())) {
          result += part.slice(copied, at) + marker;
          copied = end;
        }
        at = index.nextCandidate(part, Math.max(copied, at + 1));
      }
      return result + part.slice(copied);
    };
    if (!text.includes('[redacted')) return replaceIn(text);
    return text
      .split(MARKERS)
      .map((part, place) => (place % 2 === 0 ? replaceIn(part) : part))
      .join('');
  }
}

/** Whether `text` equals `redacted`, except where that has a marker. */
export function isRedactionOf(redacted: string, text: string): boolean {
  const [first = '', ...parts] = redacted.split(/\[redacted[-\d.]*\]|f{8}(?:-ffff){3}-\d{12}/i);
  const last = parts.pop();
  if (last === undefined) return redacted === text;
  let at = first.length;
  for (const part of parts) {
    const found = text.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return text.startsWith(first) && text.slice(at).endsWith(last);
}

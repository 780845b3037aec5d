// Replaces recorded credentials with variables.

import { credentialsIn } from '../../base/secrets/secret-values.ts';
import { Secrets } from '../../base/secrets/secrets.ts';
import { escapeRegex, isRandom, isSecretKey, kebab } from './words.ts';

/** A shorter credential inside a longer text is probably a coincidence. */
const EMBEDDED_LENGTH_MIN = 6;

export class SecretVariables {
  readonly values: Record<string, string> = {};
  readonly #names = new Map<string, string>();
  readonly #found = new Map<string, readonly string[]>();
  readonly #credentials: ReadonlyMap<string, string>;
  readonly #configured: readonly string[];
  #known: Secrets | undefined;

  /** `credentials` has the key of each recorded credential. `configured` are the stack's secrets. */
  constructor(credentials: ReadonlyMap<string, string>, configured: readonly string[]) {
    this.#configured = configured;
    this.#credentials = credentials;
  }

  reference(text: string, key: string): string {
    let name = this.#names.get(text);
    if (name === undefined) {
      const label = (this.#credentials.get(text) ?? key).replace(/^x-/, '') || 'value';
      // Ordeal has its own variables, such as ORDEAL_URL and ORDEAL_SEED.
      const words = isSecretKey(label) ? label : `recorded-${label}`;
      const stem = `ORDEAL_${words.toUpperCase().replaceAll('-', '_')}`;
      name = stem;
      for (let count = 2; name in this.values; count++) name = `${stem}_${count}`;
      this.#names.set(text, name);
      this.values[name] = text;
    }
    return `\${${name}}`;
  }

  /** Replaces the credentials and random words in a text, and applies `encode` to the rest. */
  conceal(text: string, key: string, encode: (text: string) => string): string {
    const found = this.#found.get(text) ?? this.#search(text);
    this.#found.set(text, found);
    if (found.length === 0) return encode(text);
    if (found[0] === text) return this.reference(text, key);
    return text
      .split(new RegExp(`(${found.map(escapeRegex).join('|')})`))
      .map((part, index) => (index % 2 === 0 ? encode(part) : this.reference(part, key)))
      .join('');
  }

  /** For the response to a replay, which may also have credentials that the tests never saw. */
  redact(text: string): string {
    this.#known ??= new Secrets({
      values: [...this.#configured, ...this.#credentials.keys()],
      names: [],
    });
    const masked = this.#known
      .redact(text)
      .replace(/(?<=")[^"]+(?=")/g, (value) => (this.#credentials.has(value) ? '***' : value))
      .replace(/"([\w-]+)"\s*:\s*("(?:[^"\\]|\\.)*"|\d+)/g, (field, name) =>
        isSecretKey(kebab(name)) ? `"${name}":"***"` : field,
      );
    return this.#search(text)
      .reduce((rest, secret) => rest.replaceAll(secret, '***'), masked)
      .replace(/[\w+/=.-]{16,}/g, (word) => (/\d/.test(word) ? '***' : word));
  }

  #search(text: string): readonly string[] {
    if (this.#credentials.has(text) || isRandom(text)) return [text];
    const known = [...this.#credentials.keys()].filter(
      (each) => each.length >= EMBEDDED_LENGTH_MIN && text.includes(each),
    );
    const elements = [...text.matchAll(/<([\w:-]+)[^<>]*>([^<\s]+)</g)].flatMap(
      ([, name = '', value = '']) => (isSecretKey(kebab(name)) ? value : []),
    );
    const random = (text.match(/[\w-]{16,2000}/g) ?? []).filter(isRandom);
    return [...known, ...elements, ...random, ...credentialsIn(text)].sort(
      (a, b) => b.length - a.length,
    );
  }
}

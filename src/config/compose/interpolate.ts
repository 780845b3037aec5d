// Variables in the values of a Compose file: `${VAR:-default}` and its relatives, as the Compose
// specification has them (Interpolation).

/** What stands for a name; undefined where nothing does. */
export type Variables = (name: string) => string | undefined;

const NAME = /[A-Za-z_][A-Za-z0-9_]*/y;

/**
 * The text with its variables put in; `$$` stands for `$`. `unset` is told of names that stand for
 * nothing and have no default. Throws an `Error` where a variable is required, or what follows a
 * `$` is none.
 */
export function interpolate(
  text: string,
  variables: Variables,
  unset: (name: string) => void = () => undefined,
): string {
  return new Interpolation(text, variables, unset).read(false);
}

class Interpolation {
  readonly #text: string;
  readonly #variables: Variables;
  readonly #unset: (name: string) => void;
  #at = 0;

  constructor(text: string, variables: Variables, unset: (name: string) => void) {
    this.#text = text;
    this.#variables = variables;
    this.#unset = unset;
  }

  /** Up to the end, or to the brace that closes a default. */
  read(isInside: boolean): string {
    let result = '';
    while (this.#at < this.#text.length) {
      const character = this.#text[this.#at] as string;
      if (isInside && character === '}') return result;
      this.#at += 1;
      result += character === '$' ? this.#variable() : character;
    }
    return result;
  }

  #variable(): string {
    if (this.#take('$')) return '$';
    if (!this.#take('{')) return this.#valueOf(this.#name());
    const name = this.#name();
    const value = this.#variables(name);
    const isEmptyToo = this.#take(':');
    const isThere = value !== undefined && !(isEmptyToo && value === '');
    const [operator] = ['-', '?', '+'].filter((each) => this.#take(each));
    if (operator === undefined && isEmptyToo) throw this.#broken();
    // What is not used must not complain either.
    const isUsed = operator === '+' ? isThere : !isThere;
    const word = operator === undefined ? '' : this.#word(isUsed);
    if (!this.#take('}')) throw this.#broken();
    if (operator === undefined) return this.#valueOf(name);
    if (operator === '+') return isThere ? word : '';
    if (isThere) return value;
    if (operator === '-') return word;
    throw new Error(`${name} is required${word === '' ? '' : `: ${word}`}`);
  }

  #word(isUsed: boolean): string {
    if (isUsed) return this.read(true);
    // Nothing is missing there.
    const quiet = new Interpolation(
      this.#text,
      () => 'x',
      () => undefined,
    );
    quiet.#at = this.#at;
    const word = quiet.read(true);
    this.#at = quiet.#at;
    return word;
  }

  #valueOf(name: string): string {
    const value = this.#variables(name);
    if (value === undefined) this.#unset(name);
    return value ?? '';
  }

  #name(): string {
    NAME.lastIndex = this.#at;
    const [name] = NAME.exec(this.#text) ?? [];
    if (name === undefined) throw this.#broken();
    this.#at += name.length;
    return name;
  }

  #take(character: string): boolean {
    if (this.#text[this.#at] !== character) return false;
    this.#at += 1;
    return true;
  }

  #broken(): Error {
    return new Error(
      'after a $ stands a name, {NAME} or {NAME:-default}; write $$ for the sign itself',
    );
  }
}

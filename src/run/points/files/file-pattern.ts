// Merges the paths that differ only in numbers, hashes and random temporary names.

const UUID = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/gi;
/** `tmpk3_x9aqz` of Python, `tmp.Xk3abQ` of mktemp, `.tmpXk3abQ` of Rust. */
const TEMPORARY = /(?<![a-z])(tmp[.-]?)\w{6,}/g;
/** `app.conf.XXXXXX` of mkstemp, which may look like a word by chance. */
const TEMPLATE_SUFFIX = /(\.\w+\.)[a-z\d]{6}$/i;
/** A hexadecimal counter may have no digit, as in `log.ff`. */
const COUNTER_SUFFIX = /\.(?!dbf?$|cf$|def$)[a-f]{1,4}$/;
const HEXADECIMAL = /^(?=.*\d|.{8})([\da-f]+|[\dA-F]+)$/;
/** `currentEpoch`, `MANIFEST` and `logfile0`, but not `x7Kq2b`. */
const WORDS = /^([A-Z]+|[A-Z]?[a-z]{2,}([A-Z][a-z]{2,})*)\d*$/;
/** The length of the random part that mkstemp generates. */
const RANDOM_LENGTH_MIN = 6;

/** A directory with more patterns than this probably names its files after keys or other data. */
const NAMES_MAX = 48;
/** Keeps the sweep finite if the names are spread over many directories. */
const PATTERNS_MAX = 1_000;

/** The pattern of one name in a directory. */
export function namePattern(name: string): string {
  return name
    .replace(UUID, '*')
    .replace(TEMPORARY, '$1*')
    .replace(TEMPLATE_SUFFIX, '$1*')
    .replace(COUNTER_SUFFIX, '.*')
    .replace(/[a-z\d]+/gi, (word) => (isGenerated(word) ? '*' : word.replace(/\d+/g, '*')))
    .replace(/\*([-_.]?\*)+/g, '*');
}

function isGenerated(word: string): boolean {
  return HEXADECIMAL.test(word) || (word.length >= RANDOM_LENGTH_MIN && !WORDS.test(word));
}

/** Limits the number of patterns, for a program that names its files after keys, for example. */
export class FilePatterns {
  readonly #names = new Map<string, Set<string>>();
  readonly #note: (text: string) => void;
  #count = 0;

  constructor(note: (text: string) => void) {
    this.#note = note;
  }

  of(path: string): string {
    let directory = '';
    for (const name of path.split('/'))
      directory += `${this.#admit(directory, namePattern(name))}/`;
    return directory.slice(0, -1);
  }

  #admit(directory: string, name: string): string {
    const names = this.#names.get(directory) ?? new Set<string>();
    if (name === '*' || names.has(name)) return name;
    if (names.size >= NAMES_MAX || this.#count >= PATTERNS_MAX) {
      this.#note(`too many different file names: the later ones were merged into ${directory}*`);
      return '*';
    }
    this.#names.set(directory, names.add(name));
    this.#count++;
    return name;
  }
}

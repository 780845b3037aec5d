// A value of a Compose project. A merged service has values from several files, so each value
// carries its own position and the folder that its paths start from.

import { InputError } from '../../../base/errors.ts';
import {
  credentialsIn,
  labelledVariablesIn,
  labelsCredential,
  urlPasswordsIn,
} from '../../../base/secrets/secret-values.ts';
import { clip } from '../../../base/text.ts';
import type { Findings } from './findings.ts';
import type { VariableRole } from './secret-variables.ts';

/** The fields with names and paths, which messages quote. Any other field may hold a secret. */
const NAME_FIELD =
  /^(image|platform|name|container_name|hostname|domainname|dns|dns_opt|dns_search|external_links|mac_address|group_add|uid|gid|mode|pull_policy|network|tags|aliases|networks|extra_hosts|ports|user|working_dir|volumes|source|target|build|context|dockerfile|file|path|env_file|include)$/;

export type Environment = Readonly<Record<string, string | undefined>>;

/** What the values of one file have in common. */
export interface Origin {
  /** The absolute path that relative paths start from. */
  readonly folder: string;
  /** The variables of the shell and of `.env`. */
  readonly environment: Environment;
  readonly findings: Findings;
}

/** Problems of interpolation are reported on use: unused values cannot stop a run. */
export interface Scalar {
  readonly text: string;
  /** Before interpolation. Messages show this, because variables may hold secrets. */
  readonly written: string;
  readonly unset: readonly (string | null)[];
  /** The variables that it refers to. */
  readonly used?: readonly string[];
  /** Whether the file has a YAML number here, and not a string. */
  readonly isNumber?: boolean;
  readonly failure: string | null;
}

export type Fields = ReadonlyMap<string, ComposeValue>;

export interface ValueParts {
  readonly origin: Origin;
  /** The key of the value, or of the list that it is in. */
  readonly key: string;
  readonly place: string;
  readonly keyPlace: string;
  readonly tag: '!reset' | '!override' | null;
  readonly content: Scalar | Fields | readonly ComposeValue[] | null;
}

export class ComposeValue {
  readonly parts: ValueParts;

  constructor(parts: ValueParts) {
    this.parts = parts;
  }

  /** A copy with some parts replaced. */
  with(parts: Partial<ValueParts>): ComposeValue {
    return new ComposeValue({ ...this.parts, ...parts });
  }

  get key(): string {
    return this.parts.key;
  }

  /** `docker-compose.yml:12:5` */
  get place(): string {
    return this.parts.place;
  }

  /** The same value, positioned at its key. */
  get atKey(): ComposeValue {
    return this.with({ place: this.parts.keyPlace });
  }

  get isMap(): boolean {
    return this.parts.content instanceof Map;
  }

  get isList(): boolean {
    return Array.isArray(this.parts.content);
  }

  get isNull(): boolean {
    return this.parts.content === null;
  }

  get scalar(): Scalar | null {
    return this.isMap || this.isList ? null : (this.parts.content as Scalar | null);
  }

  /** The value as the file spells it, for messages. */
  get written(): string {
    return clip(this.scalar?.written ?? this.key, 80);
  }

  /** All fields of a map, including those tagged `!reset`. */
  get entries(): Fields {
    return this.isMap ? (this.parts.content as Fields) : new Map();
  }

  problem(message: string, hint?: string): InputError {
    const placed = `${this.place}: ${message}`;
    return new InputError(hint === undefined ? { message: placed } : { message: placed, hint });
  }

  /** Null if the field is absent or empty. */
  field(name: string): ComposeValue | null {
    const value = this.entries.get(name);
    return value === undefined || value.isNull ? null : value;
  }

  /** Includes empty fields. An empty value counts as an empty map. */
  fields(): readonly (readonly [string, ComposeValue])[] {
    if (!this.isMap && !this.isNull) throw this.#expected('a map');
    return [...this.entries].filter(([, value]) => value.parts.tag !== '!reset');
  }

  items(): readonly ComposeValue[] {
    if (!this.isList) throw this.#expected('a list');
    return this.parts.content as readonly ComposeValue[];
  }

  /** The items of a command in list form. */
  words(): readonly string[] {
    return this.items().map((word, index, all) => word.text(all[index - 1]?.written));
  }

  oneOrMore(): readonly ComposeValue[] {
    return this.isList ? this.items() : [this];
  }

  /** Records the variables in the text. `label` is a user-defined key, or a command's previous word. */
  text(label?: string): string {
    const { scalar } = this;
    if (scalar === null) throw this.#expected('a string');
    if (scalar.failure !== null) {
      throw this.problem(
        scalar.failure,
        'set variables in the shell or in .env; write $$ for a literal $',
      );
    }
    for (const name of scalar.unset) {
      const note =
        name === null
          ? 'a $ starts a variable that is not set and counts as empty; write $$ for a literal $'
          : `${name} is not set and counts as empty`;
      this.parts.origin.findings.note(this, note);
    }
    if (scalar.used?.length) this.#noteVariables(scalar, label);
    return scalar.text;
  }

  /** Reads a variable, and records that it is used here. */
  variable(
    name: string,
    role: VariableRole = 'unknown',
    environment: Environment = this.parts.origin.environment,
  ): string | undefined {
    this.parts.origin.findings.noteVariable(this, name, environment[name], role);
    return environment[name];
  }

  whole(minimum: number, maximum: number): number {
    const number = Number(this.text().trim() || Number.NaN);
    if (Number.isInteger(number) && number >= minimum && number <= maximum) return number;
    throw this.invalid(`an integer from ${minimum} to ${maximum}`);
  }

  flag(): boolean {
    if (/^(true|yes|y|on)$/i.test(this.text())) return true;
    if (/^(false|no|n|off)$/i.test(this.text())) return false;
    throw this.invalid('true or false');
  }

  /** An error that quotes the value. Not for values that may be secrets. */
  invalid(expected: string, hint?: string): InputError {
    return this.problem(`${this.key}: expected ${expected}, got "${this.written}"`, hint);
  }

  #noteVariables({ text, written, used }: Scalar, label: string | undefined): void {
    if (label === undefined && NAME_FIELD.test(this.key)) {
      for (const name of new Set(used)) this.variable(name, 'name');
      return;
    }
    const labelled = labelsCredential(label ?? '') ? new Set(used) : labelledVariablesIn(written);
    const passwords = new Set<string | undefined>([
      ...urlPasswordsIn(text),
      ...credentialsIn(text),
    ]);
    for (const name of new Set(used)) {
      const isSecret = labelled.has(name) || passwords.has(this.parts.origin.environment[name]);
      this.variable(name, isSecret ? 'secret' : 'unknown');
    }
  }

  #expected(expected: string): InputError {
    const scalar = this.isNull ? 'nothing' : 'a single value';
    const other = this.isList ? 'a list' : scalar;
    const name = this.key === '' ? '' : `${this.key}: `;
    return this.problem(`${name}expected ${expected}, got ${this.isMap ? 'a map' : other}`);
  }
}

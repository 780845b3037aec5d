// Environment variables in a config: `${NAME}` and `${NAME:-default}`. Their values are secrets.
// They are filled in together with the placeholders, so a value is never read as a template.

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { errorAt } from '../base/errors.ts';
import { LIMITS } from '../base/input/limits.ts';
import { readText } from '../base/input/read-file.ts';
import type { Json } from '../base/json.ts';
import { type Scope, variableScope, variablesIn } from '../clients/template.ts';
import type { UsedVariable } from '../system/variables.ts';
import { parseEnvFile } from './compose/files/env-file.ts';
import { shownFile } from './place-in.ts';

export type { UsedVariable };

/** Collects the variables that one system uses. A missing one is an error only when it runs. */
export class ConfigVariables {
  readonly used: UsedVariable[] = [];
  readonly folder: string;
  #fromFile: Readonly<Record<string, string>> | null = null;

  /** `folder` has the config, and may have a `.env` file. */
  constructor(folder: string) {
    this.folder = folder;
  }

  /** Records the variables in `template`. If `amount` is a placeholder, `${amount}` is a price. */
  use(template: Json, place: string, placeholders: readonly string[] = []): void {
    for (const { name, isRequired } of variablesIn(template)) {
      if (placeholders.includes(name)) continue;
      this.used.push({ name, value: this.valueOf(name), isRequired, place });
    }
  }

  /** Hides a credential that is written in the config, or is only part of a variable. */
  addSecret(name: string, value: string, place: string): void {
    if (value === '' || this.used.some((each) => each.value === value && !each.isPublic)) return;
    this.used.push({ name, value, place, isRequired: false, isFromFile: true });
  }

  valueOf(name: string): string | undefined {
    if (Object.hasOwn(process.env, name)) return process.env[name];
    this.#fromFile ??= readEnvFile(join(this.folder, '.env'));
    return Object.hasOwn(this.#fromFile, name) ? this.#fromFile[name] : undefined;
  }

  /** The part of a template's scope that has the values of all used variables. */
  get scope(): Scope {
    return variableScope(this.used);
  }
}

function readEnvFile(path: string): Readonly<Record<string, string>> {
  // A Python project may have a directory of this name.
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== false) return {};
  const text = readText(shownFile(path), LIMITS.settings);
  try {
    return parseEnvFile(text, (name) => process.env[name]);
  } catch (cause) {
    throw errorAt(shownFile(path), cause);
  }
}

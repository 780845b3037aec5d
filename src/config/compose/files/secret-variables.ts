// Collects the variables and secrets of a Compose project as they are read. Compose files also use
// variables for ordinary settings, and hiding those would make logs and reports unreadable.

import {
  credentialsIn,
  generatedWordsIn,
  isCredential,
  isDefaultPassword,
  isOrdinary,
  looksGenerated,
} from '../../../base/secrets/secret-values.ts';
import type { UsedVariable } from '../../../system/variables.ts';

/** What the position of a variable shows about its value. Ordeal prints a `name` or path itself. */
export type VariableRole = 'secret' | 'name' | 'unknown';

interface Use extends Pick<UsedVariable, 'name' | 'place'> {
  readonly value: string;
}

export class ProjectVariables {
  readonly #certain: UsedVariable[] = [];
  /** Values that look like secrets. They stay visible if they are also names, as a commit hash is. */
  readonly #suspected: UsedVariable[] = [];
  readonly #names = new Set<string | undefined>();

  get all(): readonly UsedVariable[] {
    return [...this.#certain, ...this.#suspected.filter(({ value }) => !this.#names.has(value))];
  }

  /** A variable of the shell or of `.env`. */
  addVariable(use: Use, role: VariableRole, isFromShell: boolean): void {
    const variable = { ...use, isRequired: false };
    if (isFromShell) this.#certain.push({ ...variable, isPublic: true });
    if (role === 'secret' || isCredential(use.name)) this.#certain.push(variable);
    else if (role === 'name') this.#names.add(use.value);
    else if (!isOrdinary(use.value)) this.#suspected.push(variable);
    for (const value of secretPartsOf(use, role)) this.#certain.push({ ...variable, value });
  }

  /** An entry of an `env_file`, most of which are settings, or the content of a secret's file. */
  addFromFile(use: Use, role: VariableRole): void {
    const entry = { ...use, isRequired: false, isFromFile: true };
    if (isDefaultPassword(use.value)) return;
    if (role === 'secret' || isCredential(use.name)) this.#certain.push(entry);
    else if (looksGenerated(use.value)) this.#suspected.push(entry);
    for (const value of secretPartsOf(use, role)) this.#certain.push({ ...entry, value });
  }
}

function secretPartsOf({ value }: Use, role: VariableRole): readonly string[] {
  return [...credentialsIn(value), ...(role === 'secret' ? generatedWordsIn(value) : [])];
}

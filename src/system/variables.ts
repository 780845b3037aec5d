// The environment variables that a system's config uses.

import { errorAt, InputError, InputErrorList } from '../base/errors.ts';

/** One use of an environment variable in a config. */
export interface UsedVariable {
  readonly name: string;
  /** Undefined if neither the environment nor `.env` sets it. */
  readonly value: string | undefined;
  /** False if this use has a default. */
  readonly isRequired: boolean;
  /** `ordeal.yaml:12:5` */
  readonly place: string;
  /** True for an ordinary setting of a Compose file, which is not hidden. */
  readonly isPublic?: boolean;
  /** True for a secret in a file that a service loads. The user does not have to set it. */
  readonly isFromFile?: boolean;
  /** Why that file cannot be used. Like a missing variable, it is an error only in a run. */
  readonly problem?: Error;
}

/** Throws an `InputError` with the first use of each required variable that is not set. */
export function requireVariables(variables: readonly UsedVariable[] = []): void {
  const missing = variables.filter(({ value, isRequired }) => isRequired && value === undefined);
  const problems = firstUses(missing).map(
    ({ name, place }) =>
      new InputError({
        message: `${place}: the environment variable ${name} is not set`,
        hint: `set it in the shell or in .env beside the config, or write \${${name}:-default}`,
      }),
  );
  if (problems.length > 0) throw problems.length === 1 ? problems[0] : new InputErrorList(problems);
  const unusable = variables.find(({ problem }) => problem !== undefined);
  if (unusable !== undefined) throw errorAt(unusable.place, unusable.problem);
}

/** The sorted names of the variables that must be set again to reproduce a run. */
export function neededVariables(variables: readonly UsedVariable[] = []): readonly string[] {
  const needed = variables.filter(
    ({ value, isRequired, isFromFile }) => !isFromFile && (isRequired || value !== undefined),
  );
  return [...new Set(needed.map(({ name }) => name))].sort();
}

export function secretVariables(variables: readonly UsedVariable[] = []): readonly UsedVariable[] {
  return firstUses(variables.filter(({ value = '', isPublic }) => value !== '' && !isPublic));
}

/** One name can have several values, such as in the env files of two services. */
function firstUses(variables: readonly UsedVariable[]): readonly UsedVariable[] {
  const first = new Map<string, UsedVariable>();
  for (const each of variables) {
    const key = `${each.name}=${each.value}`;
    if (!first.has(key)) first.set(key, each);
  }
  return [...first.values()];
}

// Matches the function names of a plan with those of a program.

/** Whether `name` is the full name, or an ending of it that does not split an identifier. */
export function isFunctionNamed(fullName: string, name: string): boolean {
  return fullName.endsWith(name) && !/\w/.test(fullName.at(-name.length - 1) ?? '');
}

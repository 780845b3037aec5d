// Matches the function names of a plan with those of a program.

/** Whether `name` is the full name, or an ending of it that follows `.`, `/` or `:`. */
export function isFunctionNamed(fullName: string, name: string): boolean {
  return fullName.endsWith(name) && /^[./:]?$/.test(fullName.at(-name.length - 1) ?? '');
}

// Removes type arguments from a name, so that all instances of a generic function share it.

export function withoutBrackets(name: string, open: string, close: string): string {
  if (!name.includes(open)) return name;
  const kept: string[] = [];
  let depth = 0;
  for (const character of name) {
    if (character === open) depth++;
    else if (depth === 0) kept.push(character);
    else if (character === close) depth--;
  }
  return kept.join('');
}

// Finds mistyped placeholders in commands that may contain {node} and {host}. Such commands also
// have braces of their own, so only a certain mistake is an error, and a likely one gets a note.

import type { LocatedValue } from '../../yaml/located-value.ts';

/** A word in braces, except in `${VAR}`, curl's `%{code}`, git's `@{u}` or a template's `{{end}}`. */
const BRACED_WORD = /(?<![$%@#^\\{])\{ *([a-z_][\w-]*) *\}/gi;
/** Complete statements of awk and of kubectl's JSONPath. */
const KEYWORDS = ['print', 'next', 'nextfile', 'exit', 'getline', 'break', 'continue', 'end'];
/** After one of these, braces may be in a string, a comment or a here-document, or belong to a tool. */
const OTHER_SYNTAX = /['"#]|<<|\b(xargs|parallel|sed|perl|[ef]?grep|jq|yq)\b/;
const KNOWN = ['node', 'host'];

/** Returns notes. Throws an `InputError` if the shell itself would get a variant such as `{Node}`. */
export function checkPlaceholders(command: LocatedValue | null): readonly string[] {
  if (command === null) return [];
  const notes = new Set<string>();
  for (const at of command.isList ? command.items() : [command]) {
    const text = at.text();
    for (const { 0: written, 1: word = '', index } of text.matchAll(BRACED_WORD)) {
      if (KEYWORDS.includes(word) || KNOWN.some((name) => written === `{${name}}`)) continue;
      const meant = word.toLowerCase();
      if (KNOWN.includes(meant) && !command.isList && !OTHER_SYNTAX.test(text.slice(0, index))) {
        throw at.problem(
          `${command.key}: unknown placeholder ${written}`,
          `did you mean {${meant}}? To pass it on unchanged, put it in quotes`,
        );
      }
      notes.add(
        `${at.place}: ${command.key}: ${written} is passed on unchanged; the only placeholders are {node} and {host}`,
      );
    }
  }
  return [...notes];
}

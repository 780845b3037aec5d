// Refuses a variable in a field of a config that would use its name as text.

import { variablesIn } from '../../clients/template.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';

/** The paths below a system whose readers fill in variables, or refuse them, or take any text. */
const HANDLED = [
  /^(summary|http|setup|session|checks|nemeses|stubs|compose\.)/,
  /^actions\.[^.]+\.(?!values)/,
  /^client\.(?!name$)/,
  /^kubernetes\.deploy$/,
  /^node\.(args|environment|peerFormat)/,
  /^versions\.\d+\.services\./,
  /^(ready|clock|(groups\..+\.)?status)\.http$/,
  /^(afterStart|afterOutage|maintenance\.\d+)\.(run|post|rank|restart)/,
  /^membership\.(members|add|promote|remove|environment|memberFormat)/,
  /^(metrics\.path|(options|moments)\.\d+\.summary)$/,
];

/** Throws an `InputError` with the position. */
export function refuseVariables(at: LocatedValue, path: readonly string[] = []): void {
  const name = path.join('.');
  if (HANDLED.some((pattern) => pattern.test(name))) return;
  const inner = at.isMap ? at.fields().map(([, field]) => field) : at.isList ? at.items() : [];
  for (const each of inner) refuseVariables(each, [...path, each.key]);
  const [variable] = typeof at.value === 'string' ? variablesIn(at.value) : [];
  if (variable === undefined) return;
  throw at.problem(
    `${name} cannot use the variable ${variable.name}`,
    'write the value itself; variables work in requests, commands, logins and environments',
  );
}

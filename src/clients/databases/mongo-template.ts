// Fills placeholders into MongoDB commands. A value never becomes an operator, a field path, a
// regular expression or JavaScript.

import { InputError } from '../../base/errors.ts';
import type { Json, JsonObject } from '../../base/json.ts';
import { fill, fillKnown, type Scope } from '../template.ts';

/** How the server interprets a string. */
type Context = 'data' | 'expression' | 'pattern' | 'script';

const PARTIAL_RESULTS = ['singleBatch', 'allowPartialResults', 'tailable'];

/** `template` is one command document, or a list of them. */
export function fillMongo(template: Json, scope: Scope): readonly JsonObject[] {
  return ([template].flat() as readonly JsonObject[]).map((command) => {
    const option = PARTIAL_RESULTS.find((name) => command[name]);
    if (option !== undefined) {
      throw new InputError({ message: `${option} may omit documents`, hint: 'remove it' });
    }
    return fillValue(command, scope, 'data', []) as JsonObject;
  });
}

function fillValue(template: Json, scope: Scope, context: Context, path: readonly string[]): Json {
  if (typeof template === 'string') return fillString(template, scope, context);
  if (typeof template !== 'object' || template === null) return template;
  if (Array.isArray(template)) return template.map((each) => fillValue(each, scope, context, path));
  return Object.fromEntries(
    Object.entries(template).map(([key, value]) => {
      const inner = [...path, key];
      const filled = fillValue(value, scope, contextAt(inner.join('.'), value) ?? context, inner);
      return [fillKnown(key, scope, fieldName), filled];
    }),
  );
}

function contextAt(path: string, value: Json): Context | null {
  if (
    /(\$where|\$code|\$function\.body|\$accumulator\.(init|accumulate|merge|finalize)|^(map|reduce|finalize))$/.test(
      path,
    )
  ) {
    return 'script';
  }
  if (/\$(regex|regex\w+\.regex|regularExpression\.pattern)$/.test(path)) return 'pattern';
  if (/\$(match|elemMatch|literal)$/.test(path)) return 'data';
  const isPipeline = /^(update|updates\.u)$/.test(path) && Array.isArray(value);
  return isPipeline || /(^(pipeline|projection|fields|let)|\$expr)$/.test(path)
    ? 'expression'
    : null;
}

function fillString(template: string, scope: Scope, context: Context): Json {
  if (context === 'script') return fillKnown(template, scope, refuseInScript);
  if (context === 'pattern') {
    return fillKnown(template, scope, (text) => text.replace(/[\\^$.*+?()[\]{}|#\s-]/g, '\\$&'));
  }
  const typed = fill(template, scope);
  const value =
    typed === undefined || typeof typed === 'string' ? fillKnown(template, scope) : typed;
  const json = JSON.stringify(value);
  if (typeof value === 'object' && /[{,]"\$(?:[^"\\]|\\.)*":/.test(json)) {
    throw new Error(`the value of ${template} has a field that starts with $`);
  }
  const isFieldPath = /^\$(?!\{)/.test(template);
  return context === 'expression' && !isFieldPath && json.includes('"$')
    ? { $literal: value }
    : value;
}

function fieldName(text: string): string {
  if (!/^\$|\./.test(text)) return text;
  throw new Error('a value in a field name cannot start with $ or contain a dot');
}

function refuseInScript(): never {
  const hint = 'use $expr, or the args of $function';
  throw new InputError({ message: 'JavaScript cannot contain a placeholder', hint });
}

// Reads names in the Itanium C++ ABI's mangling. Types are skipped, and most expressions fail.

import type { Cursor } from './cursor.ts';

const OPERATORS: ReadonlyMap<string, string> = new Map(
  `nw new;na new[];dl delete;da delete[];aw co_await;cl();ix[];pt->;pm->*;cm,;aS=;ps+;ng-;ad&;de*;
  co~;nt!;pl+;mi-;ml*;dv/;rm%;an&;or|;eo^;ls<<;rs>>;pL+=;mI-=;mL*=;dV/=;rM%=;aN&=;oR|=;eO^=;lS<<=;
  rS>>=;eq==;ne!=;lt<;gt>;le<=;ge>=;ss<=>;aa&&;oo||;pp++;mm--`
    .split(/;\s*/)
    .map((entry) => [entry.slice(0, 2), `operator${entry.slice(2)}`]),
);

/** The components of the qualified name. */
export function cppName(cursor: Cursor): readonly string[] {
  if (cursor.take('Z')) {
    const enclosing = cppName(cursor);
    cursor.list(skipType);
    const local = cppName(cursor);
    cursor.take(/_\d|__\d+_/y);
    return [...enclosing, ...local];
  }
  const parts: string[] = [];
  if (cursor.take(/N[rVK]*[RO]?/y)) cursor.list(() => addComponent(cursor, parts));
  else {
    if (cursor.take('St')) parts.push('std');
    addComponent(cursor, parts);
  }
  return parts;
}

function addComponent(cursor: Cursor, parts: string[]): void {
  cursor.take(/[LM]/y);
  const name = identifier(cursor) || specialName(cursor, parts.at(-1) ?? '');
  if (name !== '' && !name.startsWith('_GLOBAL__N')) parts.push(name);
  while (cursor.take('B')) identifier(cursor);
  if (cursor.take('I')) cursor.list(skipType);
}

function identifier(cursor: Cursor): string {
  return cursor.characters(Number(cursor.take(/\d+/y)));
}

function specialName(cursor: Cursor, scope: string): string {
  // Back-references and template parameters occur only in types.
  if (cursor.take(/[ST][\dA-Z]*_/y)) return '';
  if (cursor.take(/S[tabsiod]/y)) return 'std';
  if (cursor.take(/C\d/y)) return scope;
  if (cursor.take(/D\d/y)) return `~${scope}`;
  if (cursor.take(/Ut\d*_/y)) return '{unnamed}';
  if (cursor.take('Ul')) {
    cursor.list(skipType);
    const index = cursor.take(/\d*_/y).slice(0, -1);
    return `{lambda#${index === '' ? 1 : Number(index) + 2}}`;
  }
  if (cursor.take('cv')) {
    skipType(cursor);
    return 'operator cast';
  }
  return OPERATORS.get(cursor.characters(2)) ?? cursor.fail();
}

/** Also skips a template argument. */
function skipType(cursor: Cursor): void {
  cursor.take(/(?:[rVKPC]|[RO](?!E)|D[po]|Ty|A\d*_|Dv\d+_)+/y);
  if (cursor.take(/[a-z]|D[acinsu]|[RO]/y)) return;
  if (cursor.take(/[FJI]|X(?:ad|sp)?|L_Z/y)) cursor.list(skipType);
  else if (cursor.take('M')) {
    skipType(cursor);
    skipType(cursor);
  } else if (cursor.take('L')) {
    skipType(cursor);
    if (!cursor.take(/n?[\da-f]*E/y)) cursor.fail();
  } else cppName(cursor);
}

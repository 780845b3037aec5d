// Variables in Compose files, by the table of the Compose specification (Interpolation).

import { expect, it } from 'vitest';
import { interpolate } from '../../../../src/config/compose/files/interpolate.ts';

const values: Readonly<Record<string, string>> = { SET: 'here', EMPTY: '', OTHER: 'there' };

/** In the fields' own syntax, with `%` for `$`: a linter takes the real one for a slip. */
function put(text: string): { readonly text: string; readonly unset: readonly string[] } {
  const unset: string[] = [];
  const given = text.replaceAll('%', '$');
  return {
    text: interpolate(
      given,
      (name) => values[name],
      (name) => unset.push(name),
    ),
    unset,
  };
}

it.each([
  ['%SET and %{SET}', 'here and here'],
  ['%{SET:-x} %{EMPTY:-x} %{UNSET:-x}', 'here x x'],
  ['%{SET-x} %{EMPTY-x} %{UNSET-x}', 'here  x'],
  ['%{SET:+x} %{EMPTY:+x} %{UNSET:+x}', 'x  '],
  ['%{SET+x} %{EMPTY+x} %{UNSET+x}', 'x x '],
  ['%{SET:?x} %{SET?x} %{EMPTY?x}', 'here here '],
  ['%{UNSET:-%{EMPTY:-%{OTHER}}}', 'there'],
  ['%{SET:-%{UNSET:?never said}}', 'here'],
  ['%{UNSET:-}', ''],
  ['100%% of %%SET', '100$ of $SET'],
  ['no variables at all {}', 'no variables at all {}'],
])('%s', (text, wanted) => {
  expect(put(text)).toEqual({ text: wanted, unset: [] });
});

it('tells of names that stand for nothing', () => {
  expect(put('%{UNSET}-%UNSET')).toEqual({ text: '-', unset: ['UNSET', 'UNSET'] });
});

it.each([
  ['%{UNSET:?name it}', 'UNSET is required: name it'],
  ['%{EMPTY:?}', 'EMPTY is required'],
  ['%{UNSET?}', 'UNSET is required'],
])('%s is refused', (text, message) => {
  expect(() => put(text)).toThrow(new Error(message));
});

it.each(['%{SET', '%{SET!}', '%{SET:x}', '%{}'])('%s is malformed', (text) => {
  expect(() => put(text)).toThrow('invalid variable');
});

it('does not name an unset variable that may be part of a password', () => {
  expect(put('pa%sword PA%SWORD %2a%10%N9qo8').unset).toEqual([null, null, null]);
});

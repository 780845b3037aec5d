// The environment of a service: from files, and what the Compose file says itself goes before them.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { messageOf } from '../../base/errors.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { readEnvFile } from './env-file.ts';
import { projectFile } from './project-file.ts';
import type { ComposeContext } from './types.ts';

type Values = Readonly<Record<string, string>>;

export function readEnvironment(
  files: LocatedValue | null,
  own: LocatedValue | null,
  context: ComposeContext,
): Values {
  const fromFiles = (files?.oneOrMore() ?? []).map((at) => {
    const path = at.isMap ? at.field('path') : at;
    if (path === null) throw at.problem('it lacks path', 'write it as path: ./store.env');
    const isNeeded = at.field('required')?.flag() ?? true;
    if (!isNeeded && !existsSync(resolve(context.folder, path.text()))) return {};
    const file = projectFile(context.folder, path, path.text());
    try {
      return readEnvFile(file, context.environment);
    } catch (error) {
      throw path.problem(`${path.text()}: ${messageOf(error)}`, 'correct it there');
    }
  });
  return Object.assign({}, ...fromFiles, readPairs(own, context)) as Values;
}

/**
 * `NAME: value`, or a list of `NAME=value`. A name without a value is passed on from here, where it
 * has one.
 */
export function readPairs(
  own: LocatedValue | null,
  { environment }: Pick<ComposeContext, 'environment'>,
): Values {
  if (own === null) return {};
  const given = own.isList
    ? own.items().map((at): readonly [string, string | null] => {
        const [name = '', ...value] = at.text().split('=');
        return [name, at.text().includes('=') ? value.join('=') : null];
      })
    : own
        .fields()
        .map(([name, at]): readonly [string, string | null] => [
          name,
          at.value === null ? null : at.text(),
        ]);
  return Object.fromEntries(
    given.flatMap(([name, value]) => {
      const found = value ?? environment[name];
      return found === undefined ? [] : [[name, found]];
    }),
  );
}

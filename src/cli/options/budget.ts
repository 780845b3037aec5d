// `--budget` is the time limit of a whole command. `--time-limit` cannot be that name, because it
// is the duration of one run in `run` and `hunt`.

import type { OptionTable } from '../command.ts';

/** Offers the option `key` as `--budget`, and keeps its released name as an alias. */
export function withBudget<T extends OptionTable>(options: T, key: keyof T & string): T {
  const rows = Object.entries(options).flatMap(([name, row]): [string, object][] => {
    if (name !== key) return [[name, row]];
    return [
      ['budget', { ...row, sets: key }],
      [name, { ...row, summary: 'alias of --budget', shown: undefined }],
    ];
  });
  return Object.fromEntries(rows) as T;
}

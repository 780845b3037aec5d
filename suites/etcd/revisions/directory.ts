// Converts between the keys of the workload's directory and those of etcd.

import { base64, type Pair, valueIn } from '../gateway.ts';
import type { Change } from './operations.ts';

/** '0' is the character after '/'. */
export function rangeOf(directory: string): object {
  return { key: base64(`${directory}/`), range_end: base64(`${directory}0`) };
}

export function changeOf(pair: Pair, type = 'PUT'): Change {
  const path = Buffer.from(pair.key, 'base64').toString();
  return {
    key: path.slice(path.indexOf('/') + 1),
    value: type === 'DELETE' ? null : valueIn<number>(pair),
    revision: Number(pair.mod_revision),
  };
}

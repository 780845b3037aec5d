// Converts a key of etcd to a change in the workload's directory.

import { type Pair, valueIn } from '../gateway.ts';
import type { Change } from './operations.ts';

export function changeOf(pair: Pair, type = 'PUT'): Change {
  const path = Buffer.from(pair.key, 'base64').toString();
  return {
    key: path.slice(path.lastIndexOf('/') + 1),
    value: type === 'DELETE' ? null : valueIn<number>(pair),
    revision: Number(pair.mod_revision),
  };
}

// The client functions of the json-kv workload.

import type { Json } from '../src/base/json.ts';
import type { Answer, Call } from '../src/system/outcome.ts';

/** A store of JSON values, in which null stands for an unset key. */
export interface JsonKvOperations {
  read(key: string, call: Call): Answer<Json>;
  write(key: string, value: Json, call: Call): Answer<void>;
  /** Returns `fail('precondition')` unless the value equals `from`, in any order of properties. */
  cas(key: string, change: readonly [from: Json, to: Json], call: Call): Answer<void>;
  /** Returns `fail('precondition')` if the key is set and its value is not a list. */
  append(key: string, element: Json, call: Call): Answer<void>;
  /** Also succeeds if the key is unset. */
  delete(key: string, call: Call): Answer<void>;
}

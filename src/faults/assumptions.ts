// What a system takes for granted, held against the faults of a run. Nobody is to be blamed for
// what was never promised, and yet one may want to see what happens.

import { kindNamed } from '../../nemeses/index.ts';
import type { JsonObject } from '../base/json.ts';
import type { System } from '../system/system.ts';
import type { FaultRecord } from './fault-record.ts';

type Assuming = Pick<System, 'assumes'>;

/** Those of these nemeses that the system must bear with these settings. */
export function borne(
  nemeses: readonly string[],
  system: Assuming,
  options: JsonObject,
): readonly string[] {
  const assumed = (system.assumes?.(options) ?? []).flatMap((assumption) => assumption.nemeses);
  return nemeses.filter((name) => !withIncluded(name).some((each) => assumed.includes(each)));
}

/** What the faults of a run broke of what the system takes for granted. */
export function brokenAssumptions(
  faults: readonly Pick<FaultRecord, 'kind'>[],
  system: Assuming,
  options: JsonObject,
): { readonly outsidePromise?: readonly string[] } {
  const struck = new Set(faults.flatMap(({ kind }) => withIncluded(kind)));
  const broken = (system.assumes?.(options) ?? []).filter(({ nemeses }) =>
    nemeses.some((name) => struck.has(name)),
  );
  return broken.length === 0 ? {} : { outsidePromise: broken.map(({ that }) => that) };
}

function withIncluded(name: string): readonly string[] {
  return [name].concat(kindNamed(name)?.includes ?? []);
}

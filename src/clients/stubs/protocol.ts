// The interface between Ordeal and a stub's process.

import type { JsonObject } from '../../base/json.ts';
import type { StubDefinition } from '../../config/stubs/definition.ts';

/** The environment variable that holds the stub's definition as JSON. */
export const DEFINITION_VARIABLE = 'STUB_DEFINITION';

/** The reply to every request on the `records` port. */
export interface StubRecords {
  /** The requests that took effect, in order. */
  readonly requests: readonly JsonObject[];
  /** The method and path of the first few requests that matched no reply. */
  readonly unmatched: readonly string[];
  /** Why `requests` is incomplete, if it is. */
  readonly overflow: string | null;
}

export function portsOf({ port = 80 }: StubDefinition): Record<'http' | 'records', number> {
  return { http: port, records: port + 1 };
}

// The options that a user's functions receive.

import type { JsonObject } from '../base/json.ts';
import type { SystemDefinition } from '../config/definition.ts';

/** Adds the default of each option that the run does not set. */
export function settled({ options = [] }: SystemDefinition, given: JsonObject): JsonObject {
  const usual = Object.fromEntries(options.map((option) => [option.name, option.default]));
  return { ...usual, ...given };
}

// The schema of a non-empty string.

import type { JsonObject } from '../base/json.ts';

export const text = (description: string): JsonObject => ({
  type: 'string',
  minLength: 1,
  description,
});

// Validators that the build compiled with ajv (scripts/precompile-schemas.ts). They only accept or
// reject, so valid input never loads the compiler. When running from sources there are none.

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import type { JsonObject } from '../base/json.ts';

export type Accepts = (value: unknown) => boolean;

/** The file is named after the schema's content, so a changed schema never finds a stale one. */
export function precompiledName(schema: JsonObject, strict: boolean): string {
  const hash = createHash('sha256').update(JSON.stringify(schema)).digest('hex').slice(0, 12);
  return `schema-${hash}${strict ? '' : '-lenient'}.cjs`;
}

/** Null if the build did not compile this schema. */
export function loadPrecompiled(schema: JsonObject, strict: boolean): Accepts | null {
  const path = fileURLToPath(new URL(precompiledName(schema, strict), import.meta.url));
  return existsSync(path) ? (createRequire(import.meta.url)(path) as Accepts) : null;
}

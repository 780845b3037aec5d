import type { JsonObject } from '../base/json.ts';
import type { System } from '../system/system.ts';
import type { LocatedValue } from '../yaml/located-value.ts';
import type { OwnSystem } from './own.ts';

export interface GuaranteeDefinition {}

export const guaranteeSchemas: Readonly<Record<'yaml' | 'typescript', JsonObject>> = {
  yaml: {},
  typescript: {},
};

export function readGuarantee(_system: LocatedValue, _folder: string): GuaranteeDefinition {
  return {};
}

export function guaranteeOf(_own: OwnSystem): Partial<System> {
  return {};
}

import type { JsonObject } from '../base/json.ts';
import type { System } from '../system/system.ts';
import type { LocatedValue } from '../yaml/located-value.ts';
import type { OwnSystem } from './own.ts';

export interface LifecycleDefinition {}

export const lifecycleSchemas: Readonly<Record<'yaml' | 'typescript', JsonObject>> = {
  yaml: {},
  typescript: {},
};

export function readLifecycle(_system: LocatedValue, _folder: string): LifecycleDefinition {
  return {};
}

export function lifecycleOf(_own: OwnSystem): Partial<System> {
  return {};
}

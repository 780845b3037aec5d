// The schema of `ordeal.yaml` as it is published, for the completion of editors.

import { configSchema } from '../src/config/yaml/config-schema.ts';

export function configSchemaText(): string {
  return `${JSON.stringify(configSchema, null, 2)}\n`;
}

// The schemas of `afterStart` and `afterOutage`. Only TypeScript configs can contain functions.

import type { JsonObject } from '../base/json.ts';

function schemasWith(functions: readonly JsonObject[]): JsonObject {
  const text = { type: 'string', minLength: 1 };
  const words = { type: 'array', items: { type: 'string' }, minItems: 1 };
  const object = (description: string, properties: JsonObject): JsonObject => ({
    type: 'object',
    description,
    additionalProperties: false,
    properties,
  });
  const step = (description: string, more: JsonObject = {}): JsonObject => {
    const schema = object(description, {
      run: { anyOf: [text, words, ...functions], description: 'a command that runs in the node' },
      post: { ...text, description: 'instead of run: the path of an HTTP POST request' },
      port: {
        anyOf: [{ type: 'integer', minimum: 1, maximum: 65_535 }, text],
        description: 'port number or name for post; default: the first port',
      },
      services: { ...words, description: 'the services that have this step' },
      ...more,
    });
    return functions.length === 0 ? schema : { anyOf: [...functions, schema] };
  };
  return {
    afterStart: step('a step after each start of a node, such as an unseal'),
    afterOutage: step("the operator's step after a lost quorum, such as a bootstrap", {
      rank: {
        anyOf: [text, words],
        description: 'a command that prints a number; the step runs on the member with the highest',
      },
      restart: object('instead of run: restarts the member with these changes', {
        args: { ...words, description: 'replaces its arguments, or its Compose command' },
        extraArgs: { ...words, description: 'follows its arguments' },
        env: {
          type: 'object',
          additionalProperties: { type: 'string' },
          description: 'further environment variables',
        },
      }),
    }),
  };
}

export const lifecycleSchemas: Readonly<Record<'yaml' | 'typescript', JsonObject>> = {
  yaml: schemasWith([]),
  typescript: schemasWith([{ callable: true }]),
};

// The schema of `basicAuth`, in a step and in a system's `http` setting.

import type { JsonObject } from '../base/json.ts';

export const basicAuthSchema: JsonObject = {
  type: 'object',
  description: 'HTTP Basic authentication',
  additionalProperties: false,
  required: ['user', 'password'],
  properties: {
    user: { type: 'string', minLength: 1, description: 'the user name' },
    password: { type: 'string', description: 'the password' },
  },
};

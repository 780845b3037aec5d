// Roles that are read from the logs of nodes.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createRealClock } from '../../../src/base/clock.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { RoleLines } from '../../../src/run/live/role-lines.ts';
import type { ProcessOutput } from '../../../src/runtime/observation/process-output.ts';
import type { System } from '../../../src/system/system.ts';
import { projectWith } from '../../support/project-files.ts';

const log = { leader: ['leader of term (?<term>\\d+)', 'leader'], follower: 'lost leadership' };
const node = { program: 's.js', ports: [80] };
const yaml = (fields: object) => ({ 'ordeal.yaml': JSON.stringify({ systems: { s: fields } }) });

async function load(config: Record<string, string>): Promise<System> {
  const path = join(projectWith({ ...config, 's.js': '' }), ...Object.keys(config));
  return (await loadConfig(path)).systems.get('s') as System;
}

describe.each([
  ['YAML', yaml({ node, status: { log } })],
  ['a group', yaml({ node, groups: { g: { nodes: ['n1', 'n2', 'n3'], status: { log } } } })],
  [
    'TypeScript',
    {
      'ordeal.config.mjs': `const node = () => ({ run: { kind: 'image', name: 's' }, ports: { api: 80 } });
        export default { systems: [{ name: 's', node, status: ${JSON.stringify({ log })} }] };`,
    },
  ],
])('in %s', (_, config) => {
  async function statusAfter(outputs: readonly (string | ProcessOutput)[], isUp = true) {
    const system = await load(config);
    const lines = new RoleLines(system.rolePatterns);
    lines.record('n2', 0, { kind: 'line', text: 'leader of term 9' });
    for (const each of outputs)
      lines.record('n1', 0, typeof each === 'string' ? { kind: 'line', text: each } : each);
    const access = {
      ...{ node: 'n1', nodes: ['n1', 'n2', 'n3'], options: {}, clock: createRealClock() },
      roleLines: lines.of('n1'),
      endpoint: async () => ({ host: '127.0.0.1', port: 80 }),
      isListening: async () => isUp,
    };
    const status = await system.status(access as never, 30_000);
    return status && [status.role, status.details['term']];
  }

  it.each([
    [[], ['follower', undefined]],
    [
      ['\x1b[32mleader\x1b[0m of term 3', 'other'],
      ['leader', 3],
    ],
    [
      ['leader of term 3', 'lost leadership'],
      ['follower', undefined],
    ],
    [
      ['leader of term 3', 'lost leadership', 'leader of term 5'],
      ['leader', 5],
    ],
    [
      ['leader of term 3', { kind: 'start' }],
      ['follower', undefined],
    ],
    [
      ['leader of term 3', { kind: 'start', isSidecar: true }],
      ['leader', 3],
    ],
  ] as const)('%j gives %j', async (outputs, expected) => {
    expect(await statusAfter(outputs)).toEqual(expected);
  });

  it('a node that does not listen has no role', async () => {
    expect(await statusAfter(['leader of term 3'], false)).toBeNull();
  });
});

it.each([
  [
    { node, status: { log: { leader: 'leader (' } } },
    'status.log.leader: Invalid regular expression',
  ],
  [{ node, status: { log: { leader: 'leader|' } } }, 'also matches an empty line'],
  [{ node, status: { log: { primary: 'elected' } } }, 'missing field "leader"'],
  [
    { attach: { nodes: { a: '127.0.0.1' }, ports: [80] }, status: { log } },
    'nodes that Ordeal starts',
  ],
])('refuses %j', async (fields, message) => {
  await expect(load(yaml(fields))).rejects.toThrow(message);
});

// The table of port names in docs/reference/compose.md.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { portName } from '../../../src/registry/servers.ts';
import { root } from '../../support/imports.ts';

it('lists exactly the ports that have a name', () => {
  const page = readFileSync(join(root, 'docs/reference/compose.md'), 'utf8');
  const [, section = ''] = /## Port names\n(.*?)\n## /s.exec(page) ?? [];
  const listed = [...section.matchAll(/\| (\d+) \| `(\w+)` /g)].map(([, port, name]) => [
    port,
    name,
  ]);
  const ports = Array.from({ length: 65_535 }, (_, index) => index + 1);
  const named = ports.filter((port) => portName(port) !== `port-${port}`);
  expect(Object.fromEntries(listed)).toEqual(
    Object.fromEntries(named.map((port) => [port, portName(port)])),
  );
});

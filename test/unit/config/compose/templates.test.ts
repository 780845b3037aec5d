// Config files whose variables a start script fills in.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openProject } from '../../../../src/config/compose/open-project.ts';
import { identify } from '../../../../src/config/compose/recognize/identify.ts';
import { projectWith } from '../../../support/project-files.ts';

it.each([
  ['envsubst < /r.conf.template > /r.conf', [7001]],
  ['cp /r.conf.template /r.conf', []],
])('reads the port in a template after `%s`', (step, ports) => {
  const n1 = { build: '.', environment: { NODE_PORT: 7001 } };
  const folder = projectWith({
    'compose.yaml': JSON.stringify({ name: 'stack', services: { n1 } }),
    Dockerfile: 'FROM redis\nCOPY r.conf /r.conf.template\nCOPY start.sh /\nCMD sh /start.sh',
    'start.sh': `${step}\nredis-server /r.conf`,
    'r.conf': 'port $NODE_PORT',
  });

  const service = openProject(join(folder, 'compose.yaml')).services.get('n1');

  expect(identify(service).ports).toEqual(ports);
});

// A write that Docker would deny does not succeed in simulation.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readDockerfile } from '../../../../src/runtime/sim/nodejs/recognize/dockerfile.ts';
import { projectWith } from '../../../support/project-files.ts';
import { simulateProject } from '../../../support/simulated-project.ts';
import { simulateServers } from '../../../support/simulated-servers.ts';
import { slowTest } from '../../../support/tiers.ts';

const BASE = 'FROM node:22\nWORKDIR /app\n';
/** The simulator does not create these files. */
const PREPARED = `RUN touch /var/log/touched && chown node /var/log/touched
RUN ln -sf /dev/stdout /var/log/linked && usermod -m -d /srv/users/app node
`;
const RESULTS = {
  "writeFileSync('new', '')": 'EACCES',
  "appendFileSync('a.js', '')": 'EACCES',
  "unlinkSync('a.js')": 'EACCES',
  "chmodSync('a.js', 0o777)": 'EPERM',
  "accessSync('.', 2)": 'EACCES',
  "mkdirSync('/var/log/app')": 'EACCES',
  "mkdirSync('/var/log', { recursive: true })": 'ok',
  "appendFileSync('/var/log/touched', 'a')": 'ok',
  "appendFileSync('/var/log/linked', 'a')": 'ok',
  "mkdirSync('/srv/users/app', { recursive: true })": 'ok',
  "writeFileSync('/bare/new', '')": 'EACCES',
  "writeFileSync('/prepared/new', '')": 'ok',
  "writeFileSync('uploads/new', '')": 'ok',
  "writeFileSync('/tmp/new', 'a', { mode: 0o444 })": 'ok',
  "writeFileSync('/tmp/new', 'b')": 'EACCES',
  "chownSync('/tmp/new', 0, 0)": 'EPERM',
  "mkdirSync('/tmp/closed', 0o666)": 'ok',
  "writeFileSync('/tmp/closed/new', '')": 'EACCES',
};

slowTest.each([
  ['USER', 'USER node', ''],
  ['setuid', '', 'process.setgid(1000); process.setuid(1000);'],
])('permissions apply after %s', async (_, instruction, start) => {
  const calls = Object.keys(RESULTS).map(
    (call) =>
      `try { require('fs').${call}; console.log('ok') } catch ({ code }) { console.log(code) }`,
  );
  const folder = projectWith({
    Dockerfile: `${BASE}${PREPARED}COPY . .\nRUN mkdir uploads /prepared && chown node uploads /prepared\n${instruction}\nCMD node a.js`,
    'compose.yaml':
      'services: { app: { build: ., volumes: [aa:/bare, bb:/prepared] } }\nvolumes: { aa: {}, bb: {} }',
    'a.js': start + calls.join('\n'),
  });
  expect((await simulateProject(folder)).lines).toEqual(Object.values(RESULTS));
});

it.each([
  ['COPY . .\nRUN npm ci\nUSER node', []],
  ['COPY --chown=node . .', ['/app']],
  ['COPY --chown=node . .\nFROM node\nCOPY --from=0 /app /srv', ['/srv']],
  ['RUN cd /srv && chmod -R a+w logs/*', ['/srv/logs']],
  ['RUN mkdir -m 777 /data', ['/data']],
  ['RUN useradd -m -d /srv/app -s /bin/sh app', ['/srv/app']],
  ['USER node\nWORKDIR /srv', ['/srv']],
  ['RUN chown node $DATA', ['/']],
  ['RUN install -d -o node /data', ['/']],
])('after %j, a user may own %j', (steps, granted) => {
  const context = projectWith({ Dockerfile: BASE + steps });
  const dockerfile = join(context, 'Dockerfile');
  expect(readDockerfile({ kind: 'build', context, dockerfile }).granted).toEqual(granted);
});

slowTest('a write to the package of a nodeProgram is refused', async () => {
  const folder = projectWith({
    'package.json': '{}',
    'a.js': `require('fs').writeFileSync('db', '')`,
  });
  const { cluster } = await simulateServers({
    n1: () => ({ run: { kind: 'node', file: join(folder, 'a.js') }, ports: {} }),
  });
  expect(cluster.refusals.list()).toEqual([
    { text: expect.stringContaining(`a write to ${folder}/db`), isOptional: false },
  ]);
});

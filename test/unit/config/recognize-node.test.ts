// Which commands and Compose services the simulator runs as Node.js programs.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openProject } from '../../../src/config/compose/open-project.ts';
import { command } from '../../../src/config/define.ts';
import { describeNode } from '../../../src/config/own-node.ts';
import { nodeCommandOf } from '../../../src/runtime/sim/nodejs/recognize.ts';
import { root } from '../../support/imports.ts';
import { projectWith } from '../../support/project-files.ts';

const BASE = 'FROM node:22\nWORKDIR /app\n';
const COPIED = `${BASE}COPY . .\nCMD ["node", "server.js"]\n`;
const PATCHED = `${BASE}RUN npm ci && sed -i 's|a|b|' node_modules/a/b.js\n`;
const SCRIPTS = {
  start: 'MODE=x node src/main.js',
  both: 'tsc && node a',
  a: 'node a',
  prea: 'tsc',
};

function commandOf(folder: string, name = 'app') {
  const service = openProject(join(folder, 'compose.yaml')).services.get(name);
  return service && nodeCommandOf(service.process);
}

/** Writes the project's directory as `~`. */
function recognize(Dockerfile: string, service: object = {}) {
  const app = 'image' in service ? service : { build: '.', ...service };
  const folder = projectWith({
    Dockerfile,
    'compose.yaml': JSON.stringify({ services: { app }, volumes: { data: {} } }),
    'package.json': JSON.stringify({ main: 'src/main.js', scripts: SCRIPTS }),
    'server.js': '',
    'src/main.js': '',
    'production.json': '',
  });
  return JSON.parse(JSON.stringify(commandOf(folder)).replaceAll(folder, '~'));
}

it('finds the programs of the shop, and leaves its database alone', () => {
  const shop = join(root, 'examples/shop');
  expect(commandOf(shop)).toMatchObject({ file: join(shop, 'app.js'), cwd: shop });
  expect(commandOf(shop, 'mailer')).toMatchObject({ file: join(shop, 'mailer.js') });
  expect(commandOf(shop, 'db')).toBeNull();
});

it.each([
  ['CMD', COPIED, {}, { file: '~/server.js', cwd: '~', args: [] }],
  [
    'edits of the system',
    `${BASE}RUN sed -i 's|a|b|' /etc/apk/x 2>&1 && echo "a>b" >> .npmrc\nCOPY . .\nCMD node server`,
    {},
    { file: '~/server.js' },
  ],
  [
    'a cleanup of the system',
    `${COPIED}RUN rm -rf /usr/share/doc* /usr/share/man/* /tmp/* /root/.npm && ln -s /usr/share/zoneinfo/UTC /etc/localtime`,
    {},
    { file: '~/server.js' },
  ],
  ['shell form', `${COPIED}cmd exec node server \\\r\n # why\r\n "a b"`, {}, { args: ['a b'] }],
  [
    'preloaded modules',
    `${COPIED}ENV NODE_OPTIONS="-r a"`,
    { command: 'node -r "./b c" server.js' },
    { env: { NODE_OPTIONS: '-r a --require="./b c"' } },
  ],
  ['node .', COPIED, { command: 'node .' }, { file: '~/src/main.js' }],
  [
    'npm start',
    COPIED,
    { command: 'npm start -- -v' },
    { file: '~/src/main.js', args: ['-v'], env: { MODE: 'x' } },
  ],
  [
    'ENTRYPOINT',
    `${COPIED}ENTRYPOINT ["tini", "--", "node", "server.js"]`,
    { command: ['a'] },
    { args: ['a'] },
  ],
  [
    'a subdirectory',
    `${BASE}COPY package*.json ./\nRUN npm ci\nCOPY --chown=node src .\nCMD node main.js`,
    {},
    { file: '~/src/main.js', cwd: '~/src' },
  ],
  [
    'a build target',
    `FROM node AS one\nCOPY . /\nCMD node server.js\nFROM nginx`,
    { build: { context: '.', target: 'one' } },
    { file: '~/server.js' },
  ],
  [
    'packages of another stage',
    `${COPIED}COPY --from=deps /node_modules node_modules`,
    {},
    { file: '~/server.js' },
  ],
  [
    'ENV and ARG',
    `${COPIED}ARG V=1\nENV A="v $V" B=\${NO:-2} C=3\nENV D x y`,
    { environment: { C: '4' } },
    { env: { A: 'v 1', B: '2', C: '4', D: 'x y' } },
  ],
  [
    'volumes',
    `${COPIED}VOLUME ["/var/a"]`,
    { volumes: ['data:/app/b', '/app/node_modules'] },
    { container: { volumes: ['/var/a'] } },
  ],
  [
    'a bind mount',
    '',
    { image: 'node:22', volumes: ['.:/x'], working_dir: '/x', command: 'npm start' },
    { file: '~/src/main.js', cwd: '~' },
  ],
  [
    'yarn',
    COPIED,
    { command: 'yarn start -v' },
    { args: ['-v'], env: { npm_lifecycle_event: 'start' }, container: { parents: ['yarn', 'sh'] } },
  ],
  [
    'pnpm on Alpine',
    COPIED.replace('22', '22-alpine'),
    { command: 'corepack pnpm run start' },
    { container: { parents: ['pnpm'] } },
  ],
  [
    'npx tsx',
    COPIED,
    { command: 'cross-env A=1 npx -y tsx server.js' },
    { env: { A: '1', NODE_OPTIONS: '--import=tsx' } },
  ],
  [
    'shell variables',
    `${COPIED}ENV A="a b"\nCMD cd src && node main $A "$A" '$A' $NO \${NO:-c}`,
    {},
    { cwd: '~/src', args: ['a', 'b', 'a b', '$A', 'c'] },
  ],
  [
    'a distroless image',
    'FROM gcr.io/distroless/nodejs22:nonroot\nCOPY . .\nCMD ["server.js"]',
    {},
    { file: '~/server.js', container: { user: '65532' } },
  ],
  [
    'the preparation of a system',
    `${COPIED}RUN --mount=type=cache,target=/c <<END\nadduser a\nmkdir -p logs\nnpm prune\nEND\nUSER a`,
    {},
    { container: { user: 'a', createdDirectories: ['/app/logs'] } },
  ],
])('reads %s', (_, dockerfile, service, expected) => {
  expect(recognize(dockerfile, service)).toMatchObject(expected);
});

it.each([
  ...['/usr/share/app', '/development', '/tmp/build'].flatMap((home) => [
    [`RUN writes ${home}/flag`, `FROM node\nWORKDIR ${home}\nRUN echo 1 > flag\nCOPY . .`, {}],
    ['RUN may produce', `${COPIED.replace('/app', home)}RUN cp ${home}/a ${home}/server.js`, {}],
  ]),
  ['RUN may produce', `${COPIED}RUN echo 1 > /usr/share/shop/flag`, {}],
  ['RUN writes /app/flag', `${BASE}RUN echo 1 > flag\nCOPY . .`, {}],
  ['RUN writes /app/node_modules/a/b.js', `${PATCHED}COPY . .`, {}],
  [
    'RUN writes /app/node_modules/a/b.js',
    `${PATCHED}${COPIED}COPY --from=0 /app/node_modules node_modules`,
    {},
  ],
  ['Dockerfile:5: RUN may produce', `${COPIED}RUN npm ci && sed -i s/a/b/ server.js`, {}],
  ['Dockerfile:5: the build produces /app/server.js', `${COPIED}COPY --from=b /out .`, {}],
  ['the build produces /app/src', `${COPIED}COPY --from=b /out src`, {}],
  ['becomes /app/package.json', `${COPIED}COPY production.json package.json`, {}],
  ['--env-file=.env: the program has no such', COPIED, { command: 'node --env-file .env .' }],
  ['/app/dist/a.js is neither copied nor mounted', COPIED, { command: 'node dist/a.js' }],
  ['is in the volume /app', COPIED, { volumes: ['data:/app'] }],
  ['Dockerfile:5: this form of instruction', `${COPIED}ENV A=\${B%x}`, {}],
  ['the flag --watch in the command', COPIED, { command: 'node --watch server.js' }],
  ['the flag --loader in NODE_OPTIONS', `${COPIED}ENV NODE_OPTIONS=--loader=tsx`, {}],
  ['got nodemon', COPIED, { command: 'nodemon server.js' }],
  ['the command needs a shell', `${COPIED}CMD node . ; node server.js`, {}],
  ['the command needs a shell', `${COPIED}CMD node server.js | tee log`, {}],
  ['got tsc', COPIED, { command: 'npm run both' }],
  ['got tsc', COPIED, { command: 'npm run a' }],
])('refuses: %s', (message, dockerfile, service) => {
  expect(() => recognize(dockerfile, service)).toThrow(message);
});

it('ignores a build whose last stage is not Node.js', () => {
  expect(recognize(`${COPIED}FROM python\nCOPY . .\nRUN make\nCMD python a.py`)).toBeNull();
});

it("reads command('node') with a script", () => {
  const file = join(root, 'examples/express-kv/server.js');
  const commandsOf = (program: string, ...args: string[]) =>
    describeNode({ run: command(program), args, ports: {} }).processes.map(nodeCommandOf);
  expect(commandsOf('node', '--no-warnings', file, '-x')).toMatchObject([{ file, args: ['-x'] }]);
  expect(commandsOf('etcd', file)).toEqual([null]);
  expect(() => commandsOf('node', '-e', '1')).toThrow('the flag -e');
  expect(() => commandsOf('node', 'missing.js')).toThrow('there is no file missing.js');
});

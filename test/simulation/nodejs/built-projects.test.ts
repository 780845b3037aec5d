// Projects with a build step, a start script or a loader, simulated without Docker.

import { rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, it } from 'vitest';
import type { ProgramCall } from '../../../src/runtime/observation/program-calls.ts';
import { identifyProgram } from '../../../src/runtime/sim/nodejs/program-hash.ts';
import { nodeCommandOf } from '../../../src/runtime/sim/nodejs/recognize.ts';
import type { NodeCommand } from '../../../src/runtime/sim/nodejs/types.ts';
import { root } from '../../support/imports.ts';
import { projectWith } from '../../support/project-files.ts';
import { BUILT_APP, simulateProject } from '../../support/simulated-project.ts';
import { firstOrAll, slowTest } from '../../support/tiers.ts';

const BASE = 'FROM node:22\nWORKDIR /app\n';
const PLAIN = `${BASE}COPY . .\n`;
const STAGES = `${PLAIN}RUN npm ci && npm run build\n${BASE}COPY package.json .\n`;
const USUAL = `${STAGES}COPY --from=0 --link /app/dist dist\nCMD node dist/main.js`;
const NOT_SOURCES = [
  'ordeal.config.ts',
  'vitest.config.ts',
  'client.js',
  '.git/a.ts',
  'src/a.test.ts',
  'runs/1/a.json',
];

/** The files in `newer` were changed after the build. */
function builtProject(Dockerfile: string, newer: readonly string[] = NOT_SOURCES): string {
  const files = {
    ...Object.fromEntries(newer.map((name) => [name, ''])),
    Dockerfile: `${Dockerfile}\nCOPY settings/live.json config.json`,
    'compose.yaml': BUILT_APP,
    '.dockerignore': 'dist',
    'package.json': '{}',
    'node_modules/greeting/index.js': 'module.exports = "hello"',
    'settings/live.json': '"live"',
    'src/main.ts': '',
    'src/part.ts': '',
    'dist/part.js': 'module.exports = require("greeting")',
    'dist/main.js': 'console.log(require("./part"), require(process.cwd() + "/config.json"))',
  };
  const folder = projectWith(files);
  for (const name of Object.keys(files))
    utimesSync(join(folder, name), 1, newer.includes(name) ? 2 : 1);
  return folder;
}

function plainProject(command: string, files: Readonly<Record<string, string>>): string {
  return projectWith({ Dockerfile: PLAIN + command, 'compose.yaml': BUILT_APP, ...files });
}

it.each(
  firstOrAll([
    ['copied', USUAL],
    ['flattened', `${STAGES}COPY --from=0 /app/dist .\nCMD node main.js`],
    ['moved', `${STAGES}COPY --from=0 /app/dist lib\nCMD node lib/main.js`],
    ['copied with its stage', `${STAGES}COPY --from=0 /app /app\nCMD node dist/main.js`],
    ['left in place', `${BASE}COPY package.json .\nCOPY src src\nRUN tsc\nCMD node dist/main`],
  ]),
)('runs local build output that is %s', async (_, dockerfile) => {
  const folder = builtProject(dockerfile);
  const { lines, notes } = await simulateProject(folder);
  expect(lines).toEqual(['hello live']);
  expect(notes).toContain(`simulating the local build output ${folder}/dist`);
});

it('reports stale and missing output with the build command', async () => {
  const folder = builtProject(USUAL, ['src/other.ts']);
  const error = (text: string) => ({
    message: expect.stringContaining(text),
    hint: expect.stringContaining('run `npm run build`'),
  });
  await expect(simulateProject(folder)).rejects.toMatchObject(error('dist is older than'));
  rmSync(join(folder, 'dist'), { recursive: true });
  await expect(simulateProject(folder)).rejects.toMatchObject(error('dist is missing'));
});

it.each(['src/coverage/plan.ts', 'src/rules.yaml'])('counts %s as a source', async (name) => {
  const folder = builtProject(USUAL, [name]);
  writeFileSync(join(folder, 'dist/rules.yaml'), 'old');
  await expect(simulateProject(folder)).rejects.toThrow(`older than ${folder}/${name}`);
});

it('ignores old output that the Dockerfile does not build', async () => {
  const folder = builtProject(`${PLAIN}RUN npx prisma generate\nCMD node src/a.js`, ['src/a.js']);
  expect((await simulateProject(folder)).notes).toContain("simulating the project's files");
});

it('hashes and names the original of a moved module', async () => {
  const folder = plainProject('COPY live.js b.js\nCOPY shared lib\nCMD node a', {
    'a.js': 'require("./b")',
    'b.js': '',
    'live.js': 'require("./lib")',
    'shared/index.js': 'require("fs").mkdirSync("new")',
  });
  const calls: ProgramCall[] = [];
  const { process } = await simulateProject(folder, undefined, (call) => calls.push(call));
  expect
    .soft(calls[0]?.stack.map(({ file }) => relative(folder, file)))
    .toEqual(['shared/index.js', 'live.js', 'a.js']);
  const identify = () => identifyProgram(nodeCommandOf(process) as NodeCommand);
  const before = identify();
  writeFileSync(join(folder, 'shared/index.js'), '');
  expect(identify()).not.toEqual(before);
});

it('reports a base image whose settings it does not know', async () => {
  const folder = plainProject('FROM company/base\nWORKDIR /app\nCOPY . .\nCMD node a', {
    'a.js': '',
  });
  expect((await simulateProject(folder)).notes).toContain('company/base are not simulated');
});

it('runs programs in sequence until one fails', async () => {
  const folder = plainProject('ENTRYPOINT ["./start.sh"]\nCMD ["npm", "start"]', {
    'start.sh': '#!/bin/sh\nset -e\n# Migrate.\nnode a 0\nexec "$@"\n',
    'package.json': '{"scripts": {"prestart": "node a 00", "start": "node a 1 && node a 2"}}',
    'a.js': `const fs = require('fs');
      fs.appendFileSync('log', process.argv[2] + ';');
      console.log(fs.readFileSync('log', 'utf8'));
      require('net').createServer().listen(80, () => process.exit(Number(process.argv[2])));`,
  });
  expect((await simulateProject(folder)).lines).toEqual(['0;', '0;00;', '0;00;1;']);
});

it('hides local settings that the image lacks', async () => {
  const folder = plainProject('CMD node a.js', {
    '.dockerignore': '.env\nconfig/local.json',
    'config/local.json': '',
    '.env': 'A=developer',
    'a.js': `const fs = require('fs');
      console.log(['.env', 'config/local.json'].some(fs.existsSync), fs.readdirSync('.').includes('.env'));
      fs.readFile(__dirname + '/.env', (error) => console.log(error?.code));`,
  });
  expect((await simulateProject(folder)).lines).toEqual(['false false', 'ENOENT']);
});

slowTest.each([
  ['.dockerignore', 'COPY . .', '*\n!a.js\n!data/seed'],
  ['COPY', 'COPY a.js .\nCOPY data/seed data/', ''],
])('hides the files that %s leaves out', async (_, steps, ignored) => {
  const folder = plainProject('', {
    Dockerfile: `${BASE}${steps}\nCMD node a.js`,
    '.dockerignore': ignored,
    'data/seed': '',
    'data/local.db': '',
    'plugins/local.js': 'console.log("local")',
    'node_modules/greeting/index.js': 'module.exports = "hello"',
    'a.js': `const fs = require('fs');
      console.log(require('greeting'), ...fs.readdirSync('.'), ...fs.readdirSync('/app/data'));
      try { require('./plugins/local') } catch ({ code }) { console.log(code) }
      import('./plugins/local.js').catch(({ code }) => {
        console.log(code);
        fs.mkdirSync('plugins');
        fs.writeFileSync('plugins/local.js', 'console.log("new")');
        require('./plugins/local.js');
      });`,
  });
  expect((await simulateProject(folder)).lines).toEqual([
    'hello a.js data node_modules seed',
    'MODULE_NOT_FOUND',
    'ERR_MODULE_NOT_FOUND',
    'new',
  ]);
});

slowTest('shows the files that an install script may generate, with a note', async () => {
  const folder = plainProject('RUN npm ci\nCMD node a.js', {
    '.dockerignore': 'generated',
    'package.json': '{"scripts": {"postinstall": "prisma generate"}}',
    'generated/index.js': 'console.log("client")',
    'a.js': 'require("./generated")',
  });
  const { lines, notes } = await simulateProject(folder);
  expect(lines).toEqual(['client']);
  expect(notes).toContain(`the postinstall script in ${folder} may generate files`);
});

slowTest("shows the files that a workspace's install script may generate", async () => {
  const folder = plainProject('RUN npm ci\nCMD node a.js', {
    '.dockerignore': '**/generated',
    'package.json': '{"workspaces": ["packages/*"], "dependencies": {"db": "*"}}',
    'packages/db/package.json': '{"scripts": {"postinstall": "prisma generate"}}',
    'packages/db/generated/index.js': 'console.log("client")',
    'node_modules/.package-lock.json': '{}',
    'a.js': 'require("db/generated")',
  });
  symlinkSync('../packages/db', join(folder, 'node_modules/db'));
  const { lines, notes } = await simulateProject(folder);
  expect(lines).toEqual(['client']);
  expect(notes).toContain(`the postinstall script in ${folder}/packages/db may generate files`);
});

it('reports build output whose source was deleted', async () => {
  const folder = builtProject(USUAL);
  writeFileSync(join(folder, 'package.json'), '{"scripts": {"build": "tsc -p ."}}');
  rmSync(join(folder, 'src/part.ts'));
  await expect(simulateProject(folder)).rejects.toThrow('dist/part.js has no source file');
});

it("applies Node's flags to the container's files", async () => {
  const flags = '--env-file=a.env --env-file-if-exists=.env --import /app/first.mjs -C live';
  const folder = plainProject(`ENV B=image\nCMD node ${flags} a.js`, {
    '.dockerignore': '.env',
    '.env': 'A=developer',
    'a.env': 'A=file\nB=file',
    'package.json': '{"imports": {"#path": {"live": "./a.js"}}}',
    'first.mjs': 'await new Promise((done) => setTimeout(done, 5)); console.log("first")',
    'a.js': 'require("#path"); console.log(process.env.A, process.env.B, require.main === module)',
  });
  expect((await simulateProject(folder)).lines).toEqual(['first', 'file image true']);
});

it.each(firstOrAll(['module', 'commonjs']))('runs tsx behind the fence: %s', async (type) => {
  const folder = plainProject('CMD npx tsx main.ts', {
    'package.json': JSON.stringify({ type }),
    'color.ts': 'export enum Color { Red = 7 }',
    'main.ts': `import { spawnSync } from 'node:child_process';
      import { Color } from './color';
      console.log(Color.Red, /main.ts:\\d+/.exec(new Error().stack as string)?.[0]);
      try { spawnSync('true'); } catch (error) { console.log(error.code); }`,
  });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  expect((await simulateProject(folder)).lines).toEqual(['7 main.ts:3', 'ERR_ORDEAL_REFUSED']);
});

// The source lines that are recorded for the calls of a simulated program.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync, transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { image } from '../../../src/config/define.ts';
import type { ProgramCall } from '../../../src/runtime/observation/program-calls.ts';
import { projectWith } from '../../support/project-files.ts';
import { simulateServers } from '../../support/simulated-servers.ts';
import { firstOrAll, slowTest } from '../../support/tiers.ts';

async function record(nodes: Parameters<typeof simulateServers>[0]) {
  const calls: ProgramCall[] = [];
  const options = { onCall: (call: ProgramCall) => calls.push(call) };
  const { lines } = await simulateServers(nodes, undefined, { options });
  return { calls, output: lines('app') };
}

slowTest('follows queued calls, and changes nothing', { timeout: 240_000 }, async () => {
  const app = join(import.meta.dirname, 'call-sites/queued.mjs');
  const nodes = {
    app,
    db: () => ({
      run: image('postgres:15'),
      env: { POSTGRES_PASSWORD: 'secret' },
      ports: { sql: 5432 },
    }),
    cache: () => ({ run: image('redis:7'), ports: { redis: 6379 } }),
  };
  const { calls, output } = await record(nodes);
  const marked = (text: string, line?: number) =>
    (text.match(/mark\w{4,}/) ?? []).map((marker) => `${marker} ${line}`);
  const source = readFileSync(app, 'utf8').split('\n');
  expect(new Set(calls.flatMap(({ name, stack }) => marked(name, stack[0]?.line)))).toEqual(
    new Set(source.flatMap((text, index) => marked(text, index + 1))),
  );
  expect(output).toHaveLength(1);
  expect((await simulateServers(nodes)).lines('app')).toEqual(output);
});

it('names no line if an unknown package or a stream may work for another caller', async () => {
  const folder = projectWith({
    'node_modules/queue/index.js': `exports.add = (socket) => { exports.release = () => socket.write('GET /late HTTP/1.1\\r\\n\\r\\n'); };`,
    'app.js': `require('net').createServer().listen(3000);
      const socket = require('net').connect(3000, 'app', () => {
        require('queue').add(socket);
        require('queue').release();
      });
      const log = require('fs').createWriteStream(process.env.DATA + '/log').on('ready', () => setTimeout(() => {
        log.write('first');
        log.write('second');
      }, 100));
      setTimeout(process.exit, 1000);`,
  });
  const { calls } = await record({ app: join(folder, 'app.js') });
  const linesOf = (name: string) =>
    calls.filter((call) => call.name === name).map(({ stack }) => stack[0]?.line);
  expect(linesOf('GET /late')).toEqual([undefined]);
  expect(linesOf('write log')).toEqual([7, undefined]);
});

it('reads the source map of code that a loader compiled in memory', async () => {
  const source = `type Text = string;\nrequire('fs').mkdirSync(process.env.DATA + '/new' as Text);`;
  const { code } = transformSync(source, {
    loader: 'ts',
    sourcemap: 'inline',
    sourcefile: 'app.ts',
  });
  const folder = projectWith({
    'app.ts': source,
    'main.js': `require.extensions['.ts'] = (module, file) => module._compile(${JSON.stringify(code)}, file);
      require('./app.ts');`,
  });
  const { calls } = await record({ app: join(folder, 'main.js') });
  expect(calls[0]?.stack[0]).toEqual({ file: join(folder, 'app.ts'), line: 2 });
});

it.each(
  firstOrAll([
    ['linked', 'cjs', 'src/app.ts', 3],
    ['inline', 'esm', 'src/app.ts', 3],
    ['damaged', 'cjs', 'my dist/app.cjs', 1],
  ] as const),
)('reads a source map that is %s, for %s', async (map, format, file, line) => {
  const folder = projectWith({
    'src/app.ts': `import fs from 'node:fs';\ntype Text = string;\nfs.mkdirSync(process.env.DATA + '/new' as Text);`,
  });
  const outfile = join(folder, `my dist/app.${format === 'esm' ? 'mjs' : 'cjs'}`);
  const sourcemap = map === 'inline' ? map : 'linked';
  buildSync({
    entryPoints: [join(folder, 'src/app.ts')],
    outfile,
    format,
    sourcemap,
    minify: true,
  });
  if (map === 'damaged') writeFileSync(`${outfile}.map`, '{');
  const { calls } = await record({ app: outfile });
  expect(calls).toMatchObject([{ name: 'mkdir new', stack: [{ file: join(folder, file), line }] }]);
});

it('follows the queue of node-redis, unless one write serves several callers', async () => {
  // The three modules of the package that a command passes through.
  const lib = 'node_modules/@redis/client/dist/lib';
  const folder = projectWith({
    [`${lib}/RESP/encoder.js`]: `exports.default = ([name]) => '*1\\r\\n$4\\r\\n' + name + '\\r\\n';`,
    [`${lib}/client/commands-queue.js`]:
      'module.exports = class { all = []; addCommand(args) { this.all.push(args); } };',
    [`${lib}/client/socket.js`]: `module.exports = class {
      write(to, queue) { to.write(queue.all.splice(0).map(require('../RESP/encoder').default).join('')); } };`,
    'app.js': `const [queue, writer] = ['commands-queue', 'socket'].map((name) => new (require('./${lib}/client/' + name))());
      require('net').createServer().listen(3000);
      const socket = require('net').connect(3000, 'app', () => {
        queue.addCommand(['INCR']);
        writer.write(socket, queue);
        queue.addCommand(['DECR']);
        queue.addCommand(['LPOP']);
        setTimeout(() => writer.write(socket, queue), 100);
      });
      setTimeout(process.exit, 1000);`,
  });
  const { calls } = await record({ app: join(folder, 'app.js') });
  expect(calls.map(({ stack }) => stack[0]?.line)).toEqual([4, undefined, undefined]);
});

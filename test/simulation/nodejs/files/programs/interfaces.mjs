// Prints the results of the higher-level interfaces of `fs` in $DATA.

import { AsyncLocalStorage } from 'node:async_hooks';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';

const { DATA } = process.env;
const { promises } = fs;
const self = fileURLToPath(import.meta.url);
const recursive = { recursive: true };
const tree = (path) => fs.readdirSync(path, recursive).sort();
const print = (label, value) =>
  console.log(label, JSON.stringify(value ?? null).replaceAll(DATA, ''));
async function collect(items) {
  const all = [];
  for await (const item of items) all.push(item);
  return all;
}
function codeOf(action) {
  try {
    return action();
  } catch (error) {
    return error.code;
  }
}

process.chdir(DATA);
print('mkdir', [fs.mkdirSync(`${DATA}/a/b/c`, recursive), await promises.mkdir('a/b/', recursive)]);
await pipeline(fs.createReadStream(self, { highWaterMark: 999 }), fs.createWriteStream('a/b/copy'));
print('streams', fs.readFileSync(pathToFileURL('a/b/copy')).equals(fs.readFileSync(self)));
for (const path of ['a/b/copy', 'a/b/copy/x/y', ''])
  print(
    'mkdir',
    codeOf(() => fs.mkdirSync(path, recursive)),
  );
print(
  'missing',
  ['no', 'a/b/copy/x'].flatMap((path) =>
    [fs.statSync, fs.lstatSync].map((stat) => codeOf(() => stat(path, { throwIfNoEntry: false }))),
  ),
);

const handle = await promises.open('lines', 'w+');
await handle.writeFile('one\ntwo\n');
await handle.write('7468726565', null, 'hex');
await handle.datasync();
await handle.utimes(1.5, 2.25);
print('times', String((await handle.stat({ bigint: true })).mtimeNs));
print('lines', await collect(handle.readLines({ start: 0 })));
fs.writeFileSync('large', 'é'.repeat(300_000), { flush: true });
print('large', fs.readFileSync('large', 'utf8').length);
const large = await promises.open('large');
print(
  'web',
  (await collect(large.readableWebStream())).reduce((sum, part) => sum + part.byteLength, 0),
);
await large.close();
print('blob', await (await fs.openAsBlob('lines')).text());

fs.cpSync('a', 'x/sync', recursive);
fs.cpSync('a', 'x/sync', recursive);
await promises.cp('a', 'x/async', recursive);
print('cp', tree('x'));
for (const to of ['a', 'a/b/inner', 'lines'])
  print(
    'cp',
    codeOf(() => fs.cpSync(`${DATA}/a`, `${DATA}/${to}`, recursive)),
  );
print(
  'opendir',
  (await collect(await promises.opendir('a', recursive)))
    .map((one) => [one.name, one.isFile()])
    .sort(),
);
print(
  'rm',
  codeOf(() => fs.rmSync('x')),
);
fs.rmSync('x/sync', recursive);
fs.rmSync('x/sync', { force: true });
await promises.rm('x/async', recursive);
print('rm', tree('x'));

fs.symlinkSync('a/b', 'link');
fs.symlinkSync(self, 'host');
print('realpath', [
  fs.realpathSync('link/c'),
  await promises.realpath('link/..'),
  fs.realpathSync('host'),
]);
print('link to the host', fs.readFileSync('host').length);
fs.writeFileSync(Buffer.from('x/\xff', 'latin1'), '');
print('raw name', fs.readdirSync('x', 'buffer'));
const temporary = await promises.mkdtemp(`${tmpdir()}/files-`);
print('mkdtemp', [/\/files-\w{6}$/.test(temporary), fs.statSync(temporary).mode]);
fs.rmdirSync(temporary);
fs.writeFileSync('settings.json', '[1]');
print('require', createRequire(self)(`${DATA}/settings.json`));
print('statfs', fs.statfsSync('.').bavail > 0);
print('bad descriptor', [codeOf(() => fs.fsyncSync('1')), codeOf(() => fs.close(-1, print))]);
const storage = new AsyncLocalStorage();
print(
  'context',
  await new Promise((resolve) =>
    storage.run(7, () => fs.readFile('lines', () => resolve(storage.getStore()))),
  ),
);
fs.writeFileSync('/dev/null', 'nothing');
print('empty', [fs.readFileSync('/dev/null', 'utf8'), fs.readFileSync(0, 'utf8')]);
fs.writeSync(1, 'end\n');

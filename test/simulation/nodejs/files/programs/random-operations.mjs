// Prints the results of seeded random operations in $DATA, in all three calling conventions.

import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { promisify } from 'node:util';

const { DATA, ROUNDS } = process.env;
let state = 1;
function int(bound) {
  state = (state * 48271) % 2147483647;
  return state % bound;
}
const pick = (items) => items[int(items.length)];
const name = () => pick(['a', 'b', 'c', 'é']);
const relative = () => pick([name, name, () => `d/${name()}`, () => `${name()}/${name()}`])();
const bytes = () => Buffer.alloc(pick([0, 3, 700, 5000]), String(int(1000)));
const position = () => pick([null, int(9000)]);

let base;
let descriptors;
const path = () => `${base}/${relative()}`;
const fd = () => pick(descriptors) ?? 999_999;
const BY_PATH = {
  writeFile: () => [path(), pick([bytes(), 'text'])],
  appendFile: () => [path(), bytes()],
  readFile: () => [path() + pick(['', '', '/', '/../a']), pick(['utf8', null])],
  truncate: () => [path(), int(9000)],
  copyFile: () => [path(), path(), int(2)],
  mkdir: () => [path()],
  rmdir: () => [path()],
  unlink: () => [path()],
  rename: () => [path(), path()],
  link: () => [path(), path()],
  symlink: () => [pick([relative, path])(), path()],
  readlink: () => [path()],
  realpath: () => [`${base}/d`],
  readdir: () => [pick([base, path()])],
  stat: () => [path() + pick(['', '/']), { bigint: int(2) === 0 }],
  lstat: () => [Buffer.from(path())],
  chmod: () => [path(), pick([0o700, 0o755])],
  access: () => [path(), int(8)],
};
const BY_DESCRIPTOR = {
  open: () => [path(), pick(['r', 'r+', 'w', 'w+', 'wx', 'a', 'a+', 'as+'])],
  close: () => [descriptors.length > 3 ? descriptors.shift() : 999_999],
  read: () => [fd(), Buffer.alloc(6000), 5, 1 + int(5000), position()],
  readv: () => [fd(), [Buffer.alloc(2), Buffer.alloc(900)], position()],
  write: () => [fd(), 'ünï', position()],
  writev: () => [fd(), [bytes(), Buffer.from('x')], position()],
  ftruncate: () => [fd(), int(9000)],
  fstat: () => [fd()],
  fsync: () => [fd()],
};
const OPERATIONS = Object.entries({ ...BY_PATH, ...BY_DESCRIPTOR });

function show(value) {
  if (value?.isDirectory?.()) return `directory ${value.mode}`;
  // The size of a link depends on the length of $DATA.
  if (value?.isSymbolicLink?.()) return `link ${value.mode} ${value.nlink}`;
  if (value?.isFile) return `${value.mode} ${value.size} ${value.nlink}`;
  const text = String(JSON.stringify(value)).replaceAll(DATA, '');
  return text.length < 300 ? text : createHash('sha1').update(text).digest('hex');
}

process.umask(0o027);
for (let round = 0; round < Number(ROUNDS); round++) {
  base = `${DATA}/${round}`;
  descriptors = [];
  fs.mkdirSync(`${base}/d`, { recursive: true });
  for (let step = 0; step < 200; step++) {
    const [operation, draw] = pick(OPERATIONS);
    const args = draw();
    const ways = [fs[`${operation}Sync`], promisify(fs[operation]), fs.promises[operation]];
    const way = int(operation in BY_PATH ? 3 : 2);
    try {
      let result = await ways[way](...args);
      if (operation === 'open') result = descriptors.push(result);
      console.log('ok', operation, way, show(result), show(args[1]));
    } catch (error) {
      console.log('error', operation, way, show(Object.entries(error).sort()), show(error.message));
    }
  }
  for (const open of descriptors) fs.closeSync(open);
}

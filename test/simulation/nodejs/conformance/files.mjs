// The synchronous, callback, promise and stream interfaces of `fs`.

import fs from 'node:fs';
import files from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';

const at = (name) => join(process.argv[2], name);

export const checks = {
  'atomic replacement'() {
    fs.mkdirSync(at('a/b'), { recursive: true });
    fs.writeFileSync(at('a/next'), 'new', { flush: true });
    fs.renameSync(at('a/next'), at('a/state'));
    return [fs.readdirSync(at('a')).sort(), fs.readFileSync(at('a/state'), 'utf8')];
  },
  async 'file callbacks'() {
    await promisify(fs.appendFile)(at('a/state'), 'er');
    return promisify(fs.readFile)(at('a/state'), 'utf8');
  },
  async 'file handles'() {
    const file = await files.open(at('log'), 'w+');
    await file.write('one\ntwo\nthree', 2);
    await file.truncate(9);
    await file.sync();
    return [(await file.stat()).size, await Readable.from(file.readLines()).toArray()];
  },
  async 'file streams'() {
    await pipeline(['x'.repeat(100_000), 'end'], fs.createWriteStream(at('large')));
    return text(fs.createReadStream(at('large'), { start: 99_999 }));
  },
  'file errors': () =>
    Promise.all(
      [
        files.readFile(at('none')),
        files.mkdir(at('a')),
        files.rmdir(at('a')),
        files.open(at('log'), 'wx'),
        files.readdir(at('log')),
      ].map((result) => result.catch(({ code, syscall }) => `${syscall} ${code}`)),
    ),
  async removal() {
    await files.rm(at('a'), { recursive: true });
    return (await files.readdir(at('.'))).sort();
  },
};

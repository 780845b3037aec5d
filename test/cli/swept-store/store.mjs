// Sets in a snapshot and a log, for sweep-files*.test.ts. BUG plants one bug.

import fs from 'node:fs';
import { createServer } from 'node:http';

const { BUG, DATA } = process.env;
const [META, SNAPSHOT, LOG] = ['meta', 'snapshot', 'log'].map((name) => `${DATA}/${name}`);
// Only a record that crosses a block can tear, and a restart has just one write in which to do so.
// The correct store must get that fault; the bugs must be found with small records.
const PADDING = BUG === 'none' ? 4_096 : 90;
const read = (path) => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : '');

function sync(descriptor) {
  try {
    fs.fsyncSync(descriptor);
  } catch (error) {
    if (BUG !== 'retry') throw error;
    fs.fsyncSync(descriptor);
  }
}

function write(path, text, flags = 'w') {
  const descriptor = fs.openSync(path, flags);
  fs.writeSync(descriptor, text);
  sync(descriptor);
  fs.closeSync(descriptor);
}

function replace(path, text) {
  write(`${path}.new`, text);
  fs.renameSync(`${path}.new`, path);
  const directory = fs.openSync(DATA);
  sync(directory);
  fs.closeSync(directory);
}

if (!fs.existsSync(META)) (BUG === 'start' ? write : replace)(META, '{"format":1}');
JSON.parse(read(META));

// Recovery removes a torn record from the end of the log.
const log = read(LOG).replace(/[^\n]*$/, '');
if (BUG === 'recovery') write(LOG, log);
else if (BUG !== 'tail' && log !== read(LOG)) fs.truncateSync(LOG, log.length);
write(LOG, '', 'a');
const records = new Set(`${read(SNAPSHOT)}${log}`.match(/.*\n/g));

const routes = {
  add(key, element) {
    const record = `${key} ${element} ${'.'.repeat(PADDING)}\n`;
    write(LOG, record, 'a');
    records.add(record);
  },
  read: (key) =>
    [...records]
      .filter((one) => one.startsWith(`${key} `))
      .map((one) => Number.parseInt(one.split(' ')[1], 10)),
  compact() {
    if (BUG === 'compaction') fs.truncateSync(LOG);
    replace(SNAPSHOT, [...records].join(''));
    fs.truncateSync(LOG);
  },
};

createServer((request, response) => {
  const [, route, ...words] = request.url.split('/');
  response.end(JSON.stringify(routes[route](...words) ?? null));
}).listen(8080);

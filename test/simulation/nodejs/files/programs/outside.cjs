// Tries to change $OUTSIDE, a directory of the test that has `file` and the directory `empty`.

const fs = require('node:fs');
const { promisify } = require('node:util');

const { DATA, OUTSIDE } = process.env;
const [file, fresh, own] = [`${OUTSIDE}/file`, `${OUTSIDE}/fresh`, `${DATA}/own`];

async function main() {
  fs.writeFileSync(own, 'own');
  fs.symlinkSync(OUTSIDE, `${DATA}/link`);
  const fd = fs.openSync(file);
  const changes = [
    ['writeFile', fresh, 'x'],
    ['writeFile', `${DATA}/link/fresh`, 'x'],
    ['writeFile', `${DATA}/../..${fresh}`, 'x'],
    ['appendFile', file, 'x'],
    ['readFile', `${fresh}.json`, { encoding: 'utf8', flag: 'w+' }],
    ['open', file, fs.constants.O_TRUNC],
    ['truncate', file],
    ['copyFile', own, fresh],
    ['cp', own, file],
    ['rename', file, fresh],
    ['rename', own, fresh],
    ['link', own, fresh],
    ['symlink', own, fresh],
    ['mkdir', `${fresh}/deep`, { recursive: true }],
    ['mkdtemp', fresh],
    ['unlink', file],
    ['rmdir', `${OUTSIDE}/empty`],
    ['rm', OUTSIDE, { recursive: true }],
    ['chmod', file, 0o777],
    ['utimes', file, 1, 1],
    ['fchmod', fd, 0o777],
    ['futimes', fd, 1, 1],
  ];
  const codes = [];
  for (const [name, ...args] of changes) {
    for (const way of [async (...all) => fs[`${name}Sync`](...all), promisify(fs[name])]) {
      codes.push(
        await way(...args).then(
          () => name,
          ({ code }) => code,
        ),
      );
    }
  }
  const random = Buffer.alloc(8);
  fs.readSync(fs.openSync('/dev/urandom'), random);
  const seen = {
    codes: [...new Set(codes)],
    text: fs.readFileSync(fd, 'utf8'),
    state: [fs.existsSync('/proc/uptime'), fs.existsSync('/sys/kernel'), fs.readdirSync('/proc')],
    random: random.toString('hex'),
    stats: fs.statSync(file),
  };
  fs.appendFileSync('/dev/stdout', `${JSON.stringify(seen)}\n`);
}

void main();

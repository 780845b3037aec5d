// Reports what a container sees of its files. See container.test.ts for its mounts.

const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');

const read = (path) => fs.readFileSync(path, 'utf8');
const append = (path, other = path) => {
  fs.appendFileSync(path, '+');
  return read(other);
};

const probes = {
  volume: () => append('/app/uploads/x', 'uploads/x') + read(`${__dirname}/uploads/x`),
  secondPath: () => read('/gallery/x') + read('../gallery/x'),
  neighbour: () => read(join(__dirname, '../gallery/x')),
  hidden: () => fs.readdirSync('uploads'),
  readOnly: () => append('/gallery/x'),
  access: () => fs.accessSync('/gallery', fs.constants.W_OK),
  bind: () => append('/app/notes.txt', 'notes.txt'),
  nested: () => append('/state/count', 'state/count'),
  secret: () => [fs.readdirSync('/run/secrets'), read('/run/secrets/key')],
  secretWrite: () => append('key.txt'),
  layer: () => append('/var/log/x') + append(`${tmpdir()}/x`, '/tmp/x') + append('/root/x'),
  tmpfs: () => append('/cache/x'),
  across: () => fs.renameSync('/cache/x', 'uploads/y'),
  leak: () => fs.existsSync(process.env.OUTSIDE),
  notEmpty: () => fs.rmdirSync('lib'),
  changedModule() {
    const value = require('./lib/value.js');
    fs.writeFileSync('lib/next', `module.exports = ${value + 1}`);
    fs.renameSync('lib/next', 'lib/value.js');
    return value;
  },
  oneModule: async () => [
    require('/app/lib/object.js') === require('./lib/object.js'),
    (await import('/app/lib/object.js')) === (await import('./lib/object.js')),
  ],
  envFile() {
    fs.writeFileSync('/cache/env', 'LOADED=yes\nOUTSIDE=no');
    process.loadEnvFile('/cache/env');
    return [process.env.LOADED, process.env.OUTSIDE === 'no'];
  },
  async birthtime() {
    const before = fs.statSync('notes.txt').birthtimeMs;
    await new Promise((resolve) => setTimeout(resolve, 20));
    fs.chmodSync('notes.txt', 0o644);
    return fs.statSync('notes.txt').birthtimeMs === before;
  },
  async isInOrder() {
    const lines = Array.from({ length: 100 }, (_, index) => `${index}\n`);
    await Promise.all(lines.map((line) => fs.promises.appendFile('/cache/log', line)));
    return read('/cache/log') === lines.join('');
  },
};

async function main() {
  const seen = {};
  for (const [name, probe] of Object.entries(probes))
    seen[name] = await (async () => probe())().catch(({ code }) => code);
  console.log(JSON.stringify(seen));
}

setTimeout(main, Number(process.env.DELAY_MS ?? 0));

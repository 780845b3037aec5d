// Small stacks whose verdict depends on one detail of a container. A POST adds an item, a GET lists
// the items, and the only rule is that each acknowledged item is listed once.

export interface Stack {
  readonly name: string;
  readonly verdict: 'valid' | 'invalid';
  /** The program of `app`. `fs`, `serve`, `post` and `DATA`, the path of a volume, are in scope. */
  readonly app: string;
  /** The program of a second service. */
  readonly store?: string;
  /** Compose settings, by service. Without any, the stack also runs as a local process. */
  readonly services?: Readonly<Record<string, object>>;
  readonly networks?: object;
  /** The service that lists the items. Default: `app`. */
  readonly reader?: string;
  readonly without?: readonly string[];
  readonly fault?: readonly [kind: string, node: string];
}

const MEMORY = 'const items = []; serve(({ id }) => void items.push(id), () => items);';
const files = (write: string, read: string): string =>
  `serve(({ id }) => fs.writeFileSync(${write} + '/' + id, ''), () => fs.readdirSync(${read}));`;

export const stacks: readonly Stack[] = [
  {
    name: 'a volume that two services mount at different paths',
    verdict: 'valid',
    app: files("'/in'", "'/in'"),
    store: files("'/out'", "'/out'"),
    services: {
      app: { volumes: ['.:/app', 'data:/in'] },
      store: { volumes: ['.:/app', 'data:/out:ro'] },
    },
    reader: 'store',
  },
  {
    name: 'a number that is read before a password hash, and used after it',
    verdict: 'invalid',
    app: `
      import { scrypt } from 'node:crypto';
      const accounts = [];
      serve(async ({ id }) => {
        const number = accounts.length;
        await new Promise((done) => scrypt(id, 'salt', 16, done));
        accounts[number] = id;
      }, () => accounts);`,
  },
  {
    name: 'replicas that are found by the name of their service',
    verdict: 'valid',
    app: `
      import { lookup } from 'node:dns/promises';
      const onAll = async (work) =>
        Promise.all((await lookup('store', { all: true, family: 4 })).map(({ address }) => work(address)));
      const list = async (host) => (await fetch('http://' + host + ':3000')).json();
      serve(({ id }) => onAll((host) => post(host, { id })), async () => [...new Set((await onAll(list)).flat())]);`,
    store: MEMORY,
    services: { store: { deploy: { replicas: 2 } } },
    fault: ['kill', 'store-2'],
  },
  {
    name: 'a pid file that looks alive after a restart',
    verdict: 'invalid',
    app: `
      const read = (name) => fs.readFileSync(DATA + name, { encoding: 'utf8', flag: 'a+' });
      const isAlive = (pid) => { try { return pid > 0 && process.kill(pid, 0); } catch {} };
      if (!isAlive(Number(read('/pid')))) {
        fs.writeFileSync(DATA + '/pid', String(process.pid));
        setInterval(() => fs.writeFileSync(DATA + '/done', read('/inbox')), 100);
      }
      serve(({ id }) => fs.appendFileSync(DATA + '/inbox', id + ' '), () => read('/done').split(' ').slice(0, -1));`,
    services: { app: { init: false } },
    fault: ['kill', 'app'],
  },
  {
    name: 'the absolute and the relative path of one volume',
    verdict: 'valid',
    app: files("'/app/uploads'", "'uploads'"),
    services: { app: { volumes: ['.:/app', 'data:/app/uploads'] } },
  },
  {
    name: 'files outside any volume, after a kill',
    verdict: 'valid',
    app: `fs.mkdirSync('/var/items', { recursive: true }); ${files("'/var/items'", "'/var/items'")}`,
    services: { app: { read_only: false } },
    fault: ['kill', 'app'],
  },
  {
    name: 'files in a tmpfs, after a kill',
    verdict: 'invalid',
    app: files("'/items'", "'/items'"),
    services: { app: { tmpfs: ['/items'] } },
    fault: ['kill', 'app'],
  },
  {
    name: 'ignored write errors in a new volume, which belongs to root',
    verdict: 'invalid',
    app: `
      const items = fs.readdirSync(DATA);
      serve(({ id }) => { items.push(id); fs.writeFile(DATA + '/' + id, '', () => {}); }, () => items);`,
    services: { app: { user: '1000:1000' } },
    fault: ['kill', 'app'],
  },
  {
    name: 'keys that contain HOSTNAME',
    verdict: 'valid',
    app: `let next = 0; serve(({ id }) => post('store', { key: process.env.HOSTNAME + '/' + next++, id }), () => []);`,
    store:
      'const all = new Map(); serve(({ key, id }) => void all.set(key, id), () => [...all.values()]);',
    services: { app: { deploy: { replicas: 2 } } },
    reader: 'store',
  },
  {
    name: 'a service that admits one fixed address',
    verdict: 'valid',
    app: "serve(({ id }) => post('store', { id }), () => []);",
    store: `
      import { lookup } from 'node:dns/promises';
      const items = [];
      let isAdmitted = false;
      serve(async ({ id }) => isAdmitted && (await lookup('app', 4)).address === '172.29.7.5' && items.push(id), () => items)
        .on('connection', ({ remoteAddress }) => { isAdmitted ||= remoteAddress.endsWith('172.29.7.5'); });`,
    services: { app: { networks: { default: { ipv4_address: '172.29.7.5' } } } },
    networks: { default: { ipam: { config: [{ subnet: '172.29.7.0/24' }] } } },
    reader: 'store',
  },
  {
    name: 'optional calls to a service that was left out',
    verdict: 'valid',
    app: `post('collector', {}).catch(() => {}); ${MEMORY}`,
    services: { collector: { image: 'example-collector:1' } },
    without: ['collector'],
  },
  {
    name: 'keys from the monotonic clock',
    verdict: 'valid',
    app: `
      const events = new Map();
      const record = (event) => events.set(process.hrtime.bigint(), JSON.stringify(event));
      serve(({ id }) => { record({ id }); record({}); },
        () => [...events.values()].flatMap((text) => JSON.parse(text).id ?? []));`,
  },
  {
    name: 'concurrent appends that must be in order',
    verdict: 'invalid',
    app: `
      const steps = [...'abcdefgh'];
      serve(({ id }) => Promise.all(steps.map((step) => fs.promises.appendFile(DATA + '/' + id, step))),
        () => fs.readdirSync(DATA).filter((id) => fs.readFileSync(DATA + '/' + id, 'utf8') === steps.join('')));`,
  },
  {
    name: 'data that is saved at SIGTERM',
    verdict: 'valid',
    app: `
      const items = await fs.promises.readFile(DATA + '/items', 'utf8').then(JSON.parse, () => []);
      const server = serve(({ id }) => void items.push(id), () => items);
      process.once('SIGTERM', () => server.close(() => fs.promises.writeFile(DATA + '/items', JSON.stringify(items))));`,
    fault: ['restart', 'app'],
  },
  {
    name: 'a function of Buffer that is called with new',
    verdict: 'valid',
    app: `new Buffer.allocUnsafeSlow(64); ${MEMORY}`,
  },
];

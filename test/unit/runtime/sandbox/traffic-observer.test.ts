import { expect, it } from 'vitest';
import { ACCEPTED_PATH } from '../../../../src/runtime/sandbox/accepted-connections.ts';
import { PROBE_PORT } from '../../../../src/runtime/sandbox/prober.ts';
import { TrafficObserver } from '../../../../src/runtime/sandbox/traffic-observer.ts';

/** Observes app (198.18.0.10), db (.11) and mail (.12), whose sandboxes have these files. */
async function observerOf(files, hasMatch = true) {
  const services = ['app', 'db', 'mail'];
  const observer = new TrafficObserver(services);
  for (const [index, id] of services.entries()) {
    const agent = {
      run: async () => (hasMatch ? '' : Promise.reject(new Error('no match hashlimit'))),
      read: async (path) => files[id]?.[path] ?? Promise.reject(new Error('ENOENT')),
    };
    await observer.add({ id, addresses: [`198.18.0.${10 + index}`], agent, firewall: 'nft' });
  }
  return observer.ability;
}

const accepted = (...entries) => ({
  [ACCEPTED_PATH]: entries
    .map(([host, port]) => `1999999 0.0.0.0:${port}->198.18.0.${host}:0 5525 6871 1374\n`)
    .join(''),
});

it('counts connections between services, but no client, probe or own connection', async () => {
  const files = {
    app: accepted([1, 3000], [11, PROBE_PORT], [10, 3000]),
    db: accepted([12, 5432], [10, 6432], [10, 5432]),
    mail: accepted(),
  };
  const traffic = await observerOf(files);
  const links = [
    { from: 'app', to: 'db', port: 5432 },
    { from: 'app', to: 'db', port: 6432 },
    { from: 'mail', to: 'db', port: 5432 },
  ];
  expect(await traffic.observe()).toEqual(links);
  // A sandbox that is lost takes no observation with it.
  files.db = {};
  expect(await traffic.observe()).toEqual(links);
});

it('is complete only when every service has connected to every other', async () => {
  const files = {
    app: accepted([11, 1], [12, 1]),
    db: accepted([10, 1], [12, 1]),
    mail: accepted([10, 1]),
  };
  const traffic = await observerOf(files);
  await traffic.observe();
  expect(traffic.isComplete()).toBe(false);
  files.mail = accepted([11, 1]);
  await traffic.observe();
  expect(traffic.isComplete()).toBe(true);
});

it('keeps a limited number of ports for each link', async () => {
  const many = Array.from({ length: 500 }, (_, index) => [10, 40_000 + index]);
  const traffic = await observerOf({ app: accepted(), db: accepted(...many), mail: accepted() });
  expect(await traffic.observe()).toHaveLength(32);
});

it('reads socket tables where the kernel cannot record connections', async () => {
  const table = (...lines) => lines.map((line, index) => `   ${index}: ${line} 0:0\n`).join('');
  const any6 = '0'.repeat(32);
  const mapped = '0000000000000000FFFF0000';
  const files = {
    app: {
      '/proc/net/tcp': table(
        // A closed connection to mail:25 that only the caller remembers.
        '0A0012C6:9C40 0C0012C6:0019 06',
        // An attempt to reach mail:26, which never answered.
        '0A0012C6:9C41 0C0012C6:001A 02',
      ),
    },
    db: {
      '/proc/net/tcp6': table(
        `${any6}:1538 ${any6}:0000 0A`,
        `${mapped}0B0012C6:1538 ${mapped}0A0012C6:9C42 01`,
        `${mapped}0B0012C6:1538 ${mapped}010012C6:9C43 01`,
      ),
    },
    mail: {
      '/proc/net/tcp': table('00000000:0019 00000000:0000 0A', '00000000:001A 00000000:0000 0A'),
    },
  };
  expect(await (await observerOf(files, false)).observe()).toEqual([
    { from: 'app', to: 'db', port: 5432 },
    { from: 'app', to: 'mail', port: 25 },
  ]);
});

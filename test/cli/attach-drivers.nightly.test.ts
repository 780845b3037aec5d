// Each workload and maintenance command of the etcd and PostgreSQL drivers, over TLS with a login.
// All runs attach to the same two servers.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { readyClient, readyClients } from '../../src/clients/ready/ready-client.ts';
import { withTls } from '../../src/clients/tls/with-tls.ts';
import { post } from '../../suites/etcd/gateway.ts';
import { runCommand } from '../support/command-line.ts';
import { isThere } from '../support/requirements.ts';
import { CLIENT_TLS, SecuredServers } from '../support/secured-servers.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const SETTINGS = {
  etcd: { prefix: 'team/ordeal/', members: 1 },
  postgresql: { database: 'scratch', schema: `Ordeal's "own"` },
};
const ADMINISTRATORS = {
  etcd: { user: 'root', password: 'unused' },
  postgresql: { user: 'postgres' },
};
const { signal } = new AbortController();
const areInstalled = ['etcd', 'psql'].every((name) => isThere(name, 'attached drivers'));

describe.runIf(areInstalled)('attached drivers', { timeout: 120_000 }, () => {
  let servers: SecuredServers;
  beforeAll(async () => {
    servers = new SecuredServers(temporaryFolder('drivers'));
    await Promise.all([servers.etcd(['etcd']), servers.postgresql('postgresql')]);
    await servers.shell(
      "sed -i '1i hostssl all postgres all trust' postgresql/pg_hba.conf && kill -HUP $(cat postgresql.pid)",
    );
  }, 120_000);
  afterAll(() => servers.stop());

  async function run(name: string, workload: string, settings = {}) {
    const config = servers.configure([name], { name, ...SETTINGS[name], ...settings }, [workload]);
    const out = temporaryFolder('driver-runs');
    vi.stubEnv('XDG_STATE_HOME', out);
    onTestFinished(() => void vi.unstubAllEnvs());
    // etcd 3.4 grants a lock to a client that has waited beyond its lease of 2 s.
    const flags =
      '--runtime attach --nemesis none --time-limit 3s --op-timeout 1800ms --rate 60 --seed 1';
    return runCommand(`run --config ${config} --out ${out} ${flags}`.split(' '));
  }

  function administrator(name: string) {
    const address = { host: '127.0.0.1', port: servers.ports[name] };
    const files = Object.entries(CLIENT_TLS).map(([key, file]) => [
      key,
      join(servers.folder, file),
    ]);
    const tls = { ...Object.fromEntries(files), serverName: address.host };
    const options = { ...SETTINGS[name], ...ADMINISTRATORS[name], tls, maintenance: true };
    const links = {
      ...{ home: name, nodes: [name], options, addresses: { [name]: { client: address } } },
      address: () => address,
      url: () => `http://${address.host}:${address.port}`,
    };
    return { client: readyClient(name, options), links: withTls(links, tls) };
  }

  it.each([
    ...Object.keys(SETTINGS).flatMap((name) =>
      readyClients.get(name).workloads.map((workload) => [name, workload]),
    ),
    ['etcd', 'append'],
  ])('%s passes %s', async (name, workload) => {
    const { text, failure } = await run(name, workload);
    expect(text, failure?.message).toContain('no violation found');
  });

  it('etcd reports a hash to root, and refuses maintenance to other users', async () => {
    const { client, links } = administrator('etcd');
    const { revisions } = await client(links);
    for (let k = 0; k < 50; k++) await revisions.write('d', { changes: { k } }, { signal });
    expect((await revisions.read('d', {}, { signal })).snapshot).toMatchObject([
      { key: 'k', value: 49 },
    ]);
    // A slow hash is left out of a status.
    await expect
      .poll(() => client.status(links, signal), { timeout: 30_000 })
      .toHaveProperty('details.hash');
    const { failure } = await run('etcd', 'set', { maintenance: true });
    expect(failure.message).toContain('may not run maintenance');
  });

  it('etcd runs its maintenance, and writes only below the prefix', async () => {
    const { client, links } = administrator('etcd');
    for (const command of client.maintenance) await command.run(links, signal);
    expect(readFileSync(join(servers.folder, 'etcd.log'), 'utf8')).toMatch(/compact.*defragment/s);
    const { kvs } = await post(links, 'kv/range', { key: 'AA==', range_end: 'AA==' });
    expect(
      kvs.map(({ key }) => atob(key)).filter((key) => !key.startsWith(SETTINGS.etcd.prefix)),
    ).toEqual([]);
  });

  it('PostgreSQL refuses maintenance to an ordinary user', async () => {
    const { failure } = await run('postgresql', 'set', { maintenance: true });
    expect(failure.message).toContain('may not run maintenance');
  });

  it('PostgreSQL runs its maintenance, and writes only to the schema', async () => {
    const { client, links } = administrator('postgresql');
    await client.setup(links, signal);
    for (const command of client.maintenance) await command.run(links, signal);
    const { query, close } = await client(links);
    onTestFinished(close);
    const tables = await query('SELECT DISTINCT schemaname, vacuum_count FROM pg_stat_user_tables');
    expect(tables).toEqual([{ schemaname: SETTINGS.postgresql.schema, vacuum_count: '1' }]);
  });
});

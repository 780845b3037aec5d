// The bundled clients, attached to real servers that require TLS, a client certificate and a login.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { writeIdentity } from '../support/certificates.ts';
import { runCommand } from '../support/command-line.ts';
import { isThere } from '../support/requirements.ts';
import { CLIENT_TLS, PASSWORD, SecuredServers } from '../support/secured-servers.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyRows, nightlyTest } from '../support/tiers.ts';

const NODES = { etcd: ['e1'], postgresql: ['pg'], redis: ['r1'] };
const WITHOUT_FAULTS =
  '--nemesis none --time-limit 1s --op-timeout 10s --workload set --concurrency 2';
const areInstalled = ['etcd', 'psql', 'redis-server'].every((name) => isThere(name, 'TLS logins'));

describe.runIf(areInstalled)('secured servers', { timeout: 180_000 }, () => {
  let servers: SecuredServers;
  beforeAll(async () => {
    servers = new SecuredServers(temporaryFolder('secured'));
    writeIdentity(servers.folder, 'named', servers.authority.issue({ commonName: 'app' }));
    await Promise.all([
      servers.etcd(['e1']),
      servers.postgresql('pg'),
      ...['r1', 'r2', 'r3'].map((node) => servers.redis(node)),
      servers.redis('plain', (port) => `--tls-port 0 --port ${port}`),
    ]);
  }, 120_000);
  afterAll(() => servers.stop());

  async function run(name: string, settings = {}, nodes = NODES[name], flags = WITHOUT_FAULTS) {
    const database = name === 'postgresql' ? 'scratch' : undefined;
    const { workloads, ...client } = settings;
    const config = servers.configure(nodes, { name, database, ...client }, workloads);
    const out = temporaryFolder('secured-runs');
    vi.stubEnv('XDG_STATE_HOME', out);
    onTestFinished(() => void vi.unstubAllEnvs());
    const outcome = await runCommand(
      `run --config ${config} --out ${out} --runtime attach ${flags}`.split(' '),
    );
    const files = readdirSync(out, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => [entry.name, readFileSync(join(entry.parentPath, entry.name), 'utf8')]);
    const secrets = [PASSWORD, servers.client.key.split('\n')[2]];
    for (const [file, text] of [...files, ['output', JSON.stringify(outcome)]])
      expect(
        secrets.filter((secret) => text.includes(secret)),
        file,
      ).toEqual([]);
    return { ...outcome, results: JSON.parse(Object.fromEntries(files)['results.json'] ?? 'null') };
  }

  async function expectRefusal(outcome: ReturnType<typeof run>, cause: string) {
    const { failure } = await outcome;
    expect(failure).toMatchObject({ code: 'input', message: expect.stringContaining(cause) });
    expect(JSON.stringify(failure)).not.toMatch(/startWithin|within \d/);
  }

  it('accepts a login for etcd in a dry run', async () => {
    const { failure, text } = await run('etcd', {}, NODES.etcd, '--dry-run --nemesis none');
    expect([failure, text]).toEqual([null, expect.stringContaining('e1 at 127.0.0.1')]);
  });

  describe.each(Object.keys(NODES))('%s', (name) => {
    it('is valid, and stores no secret', async () => {
      const { results, ...outcome } = await run(name);
      expect(results?.verdict, JSON.stringify(outcome)).toBe('valid');
    });

    it.each([
      ['not signed by a trusted CA', { tls: { ...CLIENT_TLS, ca: 'other-ca.crt' } }],
      ['expected a certificate for db.test', { tls: { ...CLIENT_TLS, serverName: 'db.test' } }],
      ['the server refused the login', { password: 'a-wrong-password' }],
      ...nightlyRows<[string, object]>(
        ['requires a client certificate', { tls: { ca: 'ca.crt' } }],
        [name === 'postgresql' ? 'a login without TLS' : 'requires TLS', { tls: undefined }],
      ),
    ])('reports: %s', (cause, settings) => expectRefusal(run(name, settings), cause));
  });

  it('names the one node of three whose certificate has expired', async () => {
    servers.certify('r3', { isExpired: true });
    await servers.restart('r3');
    const cause = "r3: the server's certificate is outside its validity period";
    await expectRefusal(run('redis', {}, ['r1', 'r2', 'r3']), cause);
  });

  nightlyTest.each([
    ['redis', 'plain: the client uses TLS, but', {}, ['r1', 'r2', 'plain']],
    ['etcd', 'refused access', { user: undefined, password: undefined }, ['e1']],
    ['etcd', 'common name', { tls: { ca: 'ca.crt', cert: 'named.crt', key: 'named.key' } }, ['e1']],
    ['postgresql', 'may not create tables', { database: 'postgres' }, ['pg']],
  ])('%s reports: %s', (name, cause, settings, nodes) =>
    expectRefusal(run(name, settings, nodes), cause),
  );

  nightlyTest('uses the separate login of a sentinel', async () => {
    await servers.redis('s1', () => '--sentinel', 'for-sentinels');
    await expectRefusal(run('redis', {}, ['r1', 's1']), 's1: the server refused the login');
    const login = { sentinelUser: 'app', sentinelPassword: 'for-sentinels' };
    expect((await run('redis', login, ['r1', 's1'])).failure).toBeNull();
  });

  it('checks certificates, whatever the environment says', async () => {
    vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0');
    vi.stubEnv('PGSSLMODE', 'no-verify');
    await expectRefusal(run('postgresql', { tls: true }), 'not signed by a trusted CA');
  });

  nightlyTest('warns if PGSSLMODE turns the check off', async () => {
    vi.stubEnv('PGSSLMODE', 'no-verify');
    const { text } = await run('postgresql', { tls: undefined });
    expect(text).toContain('not checked, because PGSSLMODE is no-verify');
  });

  it('prints and stores a warning for verify: false', async () => {
    const { results, text } = await run('redis', {
      tls: { ...CLIENT_TLS, ca: undefined, verify: false },
    });
    expect(results.warnings.map(({ code }) => code)).toContain('tls-unverified');
    expect(text).toContain('server certificates are not checked');
  });

  nightlyTest('checks the revisions of etcd without compacting them', async () => {
    const flags = '--nemesis none --time-limit 8s --op-timeout 10s --concurrency 2 --seed 1';
    const { results, ...outcome } = await run(
      'etcd',
      { workloads: ['revisions'] },
      NODES.etcd,
      flags,
    );
    expect(results?.checkers, JSON.stringify(outcome)).toMatchObject({
      revisions: { verdict: 'valid' },
      'past-reads': { verdict: 'valid' },
      watch: { verdict: 'valid' },
    });
    expect(results.checkers.stats.statistics.byF.compact?.ok ?? 0).toBe(0);
  });

  nightlyTest.each(['etcd', 'postgresql'])('%s is valid across a crash', async (name) => {
    const { results, ...outcome } = await run(
      name,
      {},
      NODES[name],
      '--time-limit 10s --rate 20 --seed 1',
    );
    expect(results?.verdict, JSON.stringify(outcome)).toBe('valid');
  });
});

// A real PostgreSQL, stepped by the simulator, behind the real `pg`.

import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { image } from '../../../src/config/define.ts';
import { splitScript } from '../../../src/runtime/sim/stepped/postgresql/sql-script.ts';
import { simulateServers } from '../../support/simulated-servers.ts';
import { scaled, slowTest } from '../../support/tiers.ts';

const SCHEMA = `CREATE TABLE accounts (id int PRIMARY KEY, balance int DEFAULT 100);
COPY accounts (id) FROM stdin;\n0\n1\n2\n3\n\\.\nVACUUM accounts;`;

const script = (text: string, name = 'schema.sql') => ({
  files: { [`/docker-entrypoint-initdb.d/${name}`]: text },
});
const database =
  (changes = {}) =>
  () => ({
    run: image('postgres:alpine'),
    args: ['postgres', '-c', 'work_mem=5MB'],
    env: { POSTGRES_USER: 'shop', POSTGRES_PASSWORD: "it's" },
    ports: { sql: 5432 },
    ...script(SCHEMA),
    ...changes,
  });
const nodes = (program: string) => ({
  app: fileURLToPath(new URL(`postgresql/${program}.mjs`, import.meta.url)),
  db: database(),
});

describe('a stepped PostgreSQL', { timeout: 240_000 }, () => {
  slowTest('loses updates under READ COMMITTED only, and reproduces each run', async () => {
    const transfer = async (seed: number) => {
      const { lines } = await simulateServers(nodes('transfers'), undefined, { seed });
      return { results: lines('app').map((line) => JSON.parse(line)), log: lines('db') };
    };
    const first = await transfer(1);
    const [committed, serializable] = first.results;
    expect(committed.total).not.toBe(400);
    expect(serializable.total).toBe(400);
    expect(serializable.outcomes).toContain('40001');
    for (const { outcomes } of first.results) {
      expect(outcomes.filter((outcome: string) => outcome === 'ok').length).toBeGreaterThan(8);
    }
    for (let run = 1; run < scaled(10); run++) expect(await transfer(1)).toEqual(first);
    const [other] = (await transfer(2)).results;
    expect(other.uuid).not.toBe(committed.uuid);
    expect(other.random).not.toBe(committed.random);
  });

  slowTest('runs locks, timeouts and notifications in virtual time', async () => {
    const { lines, cluster } = await simulateServers(nodes('features'));
    expect(lines('app')).toEqual([
      'setting: 5MB after 0 s',
      'password: 28P01 after 0 s',
      'ssl: The server does not support SSL connections after 0 s',
      'large: 500000 after 0 s',
      'sleep: ok after 200 s',
      'clock: true after 0 s',
      'statementTimeout: 57014 after 100 s',
      'lockTimeout: 55P03 after 70 s',
      'idleTimeout: 25P03 after 80 s',
      'deadlock: 40P01,ok after 1 s',
      'skipLocked: 1 after 0 s',
      'cancel: 57014 after 3 s',
      'notify: hello,true after 0 s',
      'disconnect: 100 after 0 s',
      'refused: 08001 after 0 s',
    ]);
    for (const what of ['a replication connection', 'a shell command', 'an outgoing connection']) {
      expect(JSON.stringify(cluster.refusals.list())).toContain(what);
    }
  });

  slowTest('keeps exactly the committed data through a pause, a kill and SIGTERM', async () => {
    const progress: boolean[] = [];
    const run = await simulateServers(nodes('counter'), async ({ cluster, lines, sleep }) => {
      const { processes } = cluster;
      for (const act of [
        async () => undefined,
        () => processes.pause('db'),
        () => processes.resume('db'),
        () => processes.kill('db'),
        () => processes.restart('db'),
        () => processes.terminate('db'),
        () => processes.restart('db'),
      ]) {
        await act();
        const before = lines('app').length;
        await sleep(2_500);
        progress.push(lines('app').length > before);
      }
    });
    expect(progress).toEqual([true, false, true, false, true, false, true]);
    expect(run.lines('app')).toEqual(run.lines('app').map((_, index) => String(101 + index)));
    expect(run.lines('db').join('\n')).toMatch(/automatic recovery.*smart shutdown.*is shut down/s);
    expect(run.failures).toEqual([]);
  });

  slowTest('stops by the signal of its image, and initializes a tmpfs again', async () => {
    const {
      run: _,
      ports,
      ...settings
    } = database(script(`${SCHEMA} DO $$ BEGIN RAISE LOG 'initialized'; END $$`))();
    const process = {
      ...settings,
      name: 'db',
      sources: [{ kind: 'image', name: 'postgres:15' }],
      stop: { signal: 'SIGTERM', prefersImage: true, graceMs: 1_000 },
      container: { mounts: [], tmpfs: { '/var/lib/postgresql/data': '' } },
    };
    const { lines } = await simulateServers(
      {},
      async ({ cluster, sleep }) => {
        await sleep(1_000);
        await cluster.processes.kill('db');
        await cluster.processes.restart('db');
        await sleep(1_000);
        await cluster.processes.terminate('db');
      },
      {
        implementation: { kind: 'server', node: () => ({ ports, processes: [process] }) },
        nodes: ['db'],
      },
    );
    expect(lines('db').filter((line) => /LOG: +initialized/.test(line))).toHaveLength(2);
    expect(lines('db').join()).toContain('fast shutdown');
    expect(lines('db').join('\n')).not.toContain('ERROR');
  });

  slowTest(
    'applies ALTER SYSTEM from an init script, unless an argument overrides it',
    async () => {
      const sql = [
        "default_transaction_isolation = 'serializable'",
        'max_prepared_transactions = 7',
        "timezone = 'Asia/Tokyo'",
        "shared_buffers = '16MB'",
        "work_mem = '9MB'",
      ].map((setting) => `ALTER SYSTEM SET ${setting};`);
      const db = database(script(sql.join('\n')));
      const { lines } = await simulateServers({ ...nodes('settings'), db });
      expect(lines('app')).toEqual(['serializable', '7', 'Asia/Tokyo', '16MB', '5MB']);
    },
  );

  slowTest('does not start with an unknown setting or a failing init script', async () => {
    for (const [changes, reason] of [
      [{ args: ['-c', 'colour=red'] }, /unrecognized configuration parameter/],
      [script('SELECT 1 / 0'), /division by zero/],
    ] as const) {
      const { lines, exits } = await simulateServers({ db: database(changes) });
      expect(lines('db').join('\n')).toMatch(reason);
      expect(exits).toHaveLength(1);
    }
  });

  it.each([
    [{ env: {} }, 'without a password'],
    [{ args: ['-c', 'config_file=/etc/pg.conf'] }, 'the setting config_file'],
    [{ args: ['-c', 'work_mem'] }, 'expected NAME=VALUE'],
    [{ args: ['-p', 'many'] }, 'expected 1 to 65535'],
    [{ args: ['psql'] }, 'the argument "psql"'],
    [script('true', 'users.sh'), 'users.sh'],
    [script('\\connect other'), 'the psql command \\connect'],
  ])('refuses %j', async (changes, message) => {
    await expect(simulateServers({ db: database(changes) })).rejects.toThrow(message);
  });

  it('splits init scripts only at the ends of statements', () => {
    const statements = [
      `SELECT ';''', E'\\';', '\\' AS ";"`,
      'DO $body$ BEGIN PERFORM $$;$$; END $body$',
      'CREATE FUNCTION f() RETURNS int BEGIN ATOMIC SELECT CASE WHEN true THEN 1 END; END',
      'BEGIN',
      'CREATE RULE r AS ON INSERT TO t DO (NOTIFY a; NOTIFY b)',
    ];
    const text = statements.join("; -- it's;\n/* ; /* ; */ ' */");
    expect(splitScript(text, 'a.sql')).toEqual(statements.map((sql) => ({ sql })));
  });
});

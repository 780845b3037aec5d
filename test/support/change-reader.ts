// Opens a change reader, and an application's connection, on a real database server.

import { afterAll, afterEach, beforeAll, beforeEach, vi } from 'vitest';
import { findChangeSource } from '../../src/config/databases/find-change-source.ts';
import { composeTargets } from '../../src/config/rules/targets.ts';
import { LocatedFile } from '../../src/yaml/located-file.ts';
import { LocatedValue } from '../../src/yaml/located-value.ts';
import { SERVICES, startDatabase } from './database-servers.ts';
import { clusterAt, projectOfServices } from './database-step.ts';

export function changeSourceOf(services) {
  const at = new LocatedValue(new LocatedFile('ordeal.yaml', '{}'));
  return findChangeSource(at, composeTargets(at, projectOfServices(services)));
}

/** Registers hooks. `connect` resolves to the application's client, which has `end`. */
export function withChangeReader(name: keyof typeof SERVICES, connect) {
  const { signal } = new AbortController();
  const db = {
    server: undefined,
    reader: undefined,
    app: undefined,
    async watch(...calls) {
      const writes = calls.map((call) => ({ to: 'db', name: call }));
      const watch = await db.reader.watch(clusterAt(db.server.address), writes, signal);
      const keys = async () => (await watch.changes(signal)).map(({ key }) => key);
      const changes = async () => (await watch.changes(signal)).map(({ key, ...row }) => row);
      const sign = ({ before, after }) => (before && after && '~') || (after ? '+' : '-');
      const effects = async () => (await changes()).map((each) => sign(each) + each.table).sort();
      return { obstacle: watch.obstacle, changes, keys, effects };
    },
  };
  beforeAll(async () => {
    db.server = await startDatabase(name);
    db.app = await vi.waitFor(() => connect(db.server.address), 60_000);
  });
  beforeEach(() => {
    db.reader = changeSourceOf({ db: SERVICES[name] }).open();
  });
  afterEach(() => db.reader.close());
  afterAll(async () => {
    await db.app?.end();
    await db.server?.stop();
  });
  return db;
}

// The protected store refuses what is older than what it has seen, also after a crash.

import { expect, test } from 'vitest';
import type { Body } from '../../../../src/node/types.ts';
import { fencedWrites } from '../../../../systems/protected-store/invariants.ts';
import {
  type Cell,
  ProtectedStore,
  StoreError,
} from '../../../../systems/protected-store/store.ts';
import { ManualEnv, settle } from '../../../support/manual-env.ts';

async function ask(store: ProtectedStore, env: ManualEnv, body: Body): Promise<Body | undefined> {
  store.receive({ src: 'c1', dest: env.id, body: { ...body, msg_id: 1 } });
  await settle();
  return env.takeSent()[0]?.body;
}

function write(token: number, sequence: number, value: string): Body {
  return { type: 'protected_write', key: 'l', token, sequence, value };
}

const READ: Body = { type: 'protected_read', key: 'l' };
const OK = { type: 'protected_write_ok' };
const STALE = { type: 'error', code: StoreError.staleToken };

function open(env = new ManualEnv()): [ProtectedStore, ManualEnv] {
  const store = new ProtectedStore(env);
  store.start();
  return [store, env];
}

test('an older token is refused; a message that comes twice does nothing', async () => {
  const [store, env] = open();
  expect(await ask(store, env, write(7, 1, 'x'))).toMatchObject(OK);
  expect(await ask(store, env, write(8, 1, 'y'))).toMatchObject(OK);
  expect(await ask(store, env, write(7, 2, 'z'))).toMatchObject(STALE);
  expect(await ask(store, env, write(8, 2, 'w'))).toMatchObject(OK);
  expect(await ask(store, env, write(8, 1, 'y'))).toMatchObject(STALE);
  expect(await ask(store, env, write(8, 2, 'w'))).toMatchObject(OK);
  expect(await ask(store, env, READ)).toMatchObject({ value: 'w', token: 8 });
});

test('what was acknowledged is there after a crash, and what it has seen counts', async () => {
  const [store, env] = open();
  await ask(store, env, write(8, 1, 'y'));
  const [again, after] = open(new ManualEnv({ storage: env.storage.afterCrash() }));
  expect(await ask(again, after, write(7, 2, 'z'))).toMatchObject(STALE);
  expect(await ask(again, after, READ)).toMatchObject({ value: 'y', token: 8 });
});

test('nothing is acknowledged before the disk has it', async () => {
  const [store, env] = open();
  env.storage.automatic = false;
  expect(await ask(store, env, write(1, 1, 'x'))).toBeUndefined();
  await env.storage.finishSync();
  expect(env.takeSent()[0]?.body).toMatchObject(OK);
});

test('with the planted bug no-fencing it takes anything', async () => {
  const [store, env] = open(new ManualEnv({ bugs: ['no-fencing'] }));
  await ask(store, env, write(8, 1, 'y'));
  expect(await ask(store, env, write(7, 2, 'z'))).toMatchObject(OK);
  expect(await ask(store, env, READ)).toMatchObject({ value: 'z', token: 7 });
});

test('a journal is compacted as soon as it is set to be, and nothing is lost by that', async () => {
  const [store, env] = open(new ManualEnv({ options: { storeRecords: 1 } }));
  for (let token = 1; token <= 20; token++) await ask(store, env, write(token, 1, 'x'));
  expect(env.storage.read('protected.journal')?.split('\n').length).toBeLessThan(8);
  const [again, after] = open(new ManualEnv({ storage: env.storage.afterCrash() }));
  expect(await ask(again, after, READ)).toMatchObject({ token: 20 });
});

test('its invariant objects to a step back, and after a crash to one behind its disk', () => {
  const cell = (token: number, sequence: number): Cell => ({ key: 'l', token, sequence, value: 0 });
  /** A life writes (7, 1), syncs, writes (8, 2) and goes on; or the next one begins with `next`. */
  const objection = (next: Cell | null, isNewLife: boolean): string | undefined => {
    const [watch, cells, disk] = [
      fencedWrites(),
      new Map<string, Cell>(),
      { written: 0, synced: 0 },
    ];
    const begin = () =>
      watch({
        id: 'n4',
        life: 1,
        state: { cells },
        disk,
        messages: [],
        followSynced: () => () => [],
      }) ?? expect.fail();
    const look = begin();
    for (const each of [cell(7, 1), cell(8, 2)]) {
      cells.set('l', each);
      disk.synced = disk.written++;
      expect(look(0)).toBeNull();
    }
    if (next === null) cells.clear();
    else cells.set('l', next);
    disk.written++;
    return (isNewLife ? begin() : look)(0)?.summary;
  };
  expect(objection(cell(8, 3), false)).toBeUndefined();
  expect(objection(cell(8, 1), false)).toMatch('l to write 1 with token 8 after accepting write 2');
  expect(objection(cell(7, 9), false)).toMatch(
    'l to write 9 with token 7 after accepting write 2 with token 8',
  );
  expect(objection(cell(7, 1), true)).toBeUndefined();
  expect(objection(cell(6, 1), true)).toMatch('after accepting write 1 with token 7');
  expect(objection(null, true)).toMatch('reverted l to no value');
});

// Replays decide which of a test's requests and values an action needs.

import { expect, it } from 'vitest';
import { SecretVariables } from '../../../src/record/actions/secrets.ts';
import { lines, prove } from './application.ts';

const userOf = ({ db, headers }) =>
  db.get('users', /\d+/.exec(headers.authorization ?? headers.cookie)?.[0]);
const as = ({ id }) => ({ authorization: `Bearer secret-${id}` });
const add = (db, { id, credit }, amount) => db.update('users', id, { credit: credit + amount });
const WALLET = {
  'POST /register'({ db, body, responseHeaders }) {
    const { id } = db.insert('users', { ...body, credit: 0 });
    responseHeaders['set-cookie'] = [`sid=cookie-${id}`];
    return { id, token: `secret-${id}` };
  },
  'POST /notes': ({ db, body }) => db.insert('notes', body),
  'GET /notes': ({ db }) => db.all('notes').filter(Boolean),
  'GET /notes/N': ({ db, id }) => db.get('notes', id),
  'PUT /notes/N': ({ db, id, body }) => db.update('notes', id, body),
  'DELETE /notes/N': ({ db, id }) => db.update('notes', id, null),
  'POST /search': ({ db }) => db.all('notes'),
  'POST /credit': (request) => add(request.db, userOf(request), request.body.amount),
  'POST /tips'(request) {
    const { db, body } = request;
    const [from, to] = [userOf(request), db.get('users', body.userId)];
    return !to || from === to || from.credit < 5 ? 409 : add(db, from, -5) && add(db, to, 5);
  },
};

it.each([
  ['token', as],
  ['cookie', ({ id }) => ({ cookie: `sid=cookie-${id}` })],
])('keeps an earlier step that shares only the %s, and drops the others', async (_, login) => {
  const { steps, untested, starts } = await prove(WALLET, (send) => {
    const ann = login(send('POST /register', { email: 'ann@example.com' }));
    const bob = send('POST /register', { email: 'bob@example.com' });
    send('POST /credit', { amount: 50 }, ann);
    send('POST /notes', { title: 'a' }, ann);
    send('POST /tips', { userId: bob.id }, ann);
  });
  expect(untested).toEqual([]);
  expect(lines(steps)).toEqual(['post /register', 'post /register', 'post /credit', 'post /tips']);
  expect(starts).toBe(1);
});

it.each([true, false])('keeps a step that only adds a write (sole: %s)', async (isSole) => {
  const publish = ({ db, id }) => {
    if (db.get('notes', id).paid) db.insert('fees', {});
    return db.insert('posts', {});
  };
  const test = (send) => {
    send('POST /notes', { title: 'a' });
    send('PUT /notes/1', { paid: true });
    send('POST /notes/1/publish');
  };
  const { steps } = await prove({ ...WALLET, 'POST /notes/N/publish': publish }, test, { isSole });
  expect(steps).toHaveLength(3);
});

it('keeps the step that refills a seeded balance', async () => {
  const test = (send) => {
    send('POST /credit', { amount: 50 }, as({ id: 1 }));
    send('POST /tips', { userId: 2 }, as({ id: 1 }));
  };
  const users = [1, 2].map((id) => ({ id, credit: 500 }));
  const { steps } = await prove(WALLET, test, { seed: { users } });
  expect(lines(steps)).toEqual(['post /credit', 'post /tips']);
});

it('refills a seeded list before it deletes from it', async () => {
  const test = (send) => {
    send('POST /notes', { title: 'a' });
    send(`DELETE /notes/${send('GET /notes')[0].id}`);
  };
  const notes = Array.from({ length: 30 }, (_, index) => ({ id: index + 1 }));
  const { steps } = await prove(WALLET, test, { seed: { notes } });
  expect(lines(steps)).toEqual(['post /notes', 'get /notes', 'delete /notes/{id-1}']);
});

it('takes a POST that never writes for a read, and keeps the reads that follow a write', async () => {
  const { actions, untested, skipped } = await prove(WALLET, (send) => {
    send('POST /notes', { title: 'a' });
    send('PUT /notes/1', { title: 'b' });
    send('POST /search', { title: 'b' });
    send('DELETE /notes/1');
    send('GET /notes/1');
  });
  expect([untested, skipped]).toMatchObject([[], [{ name: 'POST /search (no write seen)' }]]);
  expect(Object.keys(actions)).toEqual(['post-notes', 'put-notes-id', 'delete-notes-id']);
  expect(actions['put-notes-id'].reads[0].body).toEqual(actions['put-notes-id'].steps[1].body);
  expect(lines(actions['put-notes-id'].reads)).toEqual(['post /search', 'get /notes/{id-1}']);
});

it('keeps a step that only a read needs', async () => {
  const { steps, reads } = await prove(WALLET, (send) => {
    const ann = send('POST /register', { email: 'ann@example.com' });
    send('POST /notes', { title: 'a' });
    send('GET /notes', undefined, as(ann));
  });
  expect(lines([...steps, ...reads])).toEqual(['post /register', 'post /notes', 'get /notes']);
});

it('names a session in a cache as a limit, and other data there as untested', async () => {
  const handlers = {
    'POST /login': ({ db }) => db.cache('SET session') ?? {},
    'POST /cart': ({ db }) => db.cache('HSET cart') ?? {},
  };
  const { untested, skipped } = await prove(handlers, (send) => {
    send('POST /login', { user: 'ann', password: 'hunter22' });
    send('POST /cart', { quantity: 1 });
  });
  expect(skipped).toMatchObject([{ name: 'POST /login (no write seen)' }, { name: 'SET session' }]);
  expect(untested).toMatchObject([{ request: 'POST /cart' }]);
});

it.each([
  [{ price: 25 }, { price: 26 }],
  [{ done: true }, { done: false }],
  [{ colour: 'red' }, { colour: 'xred' }],
])('makes the update %j change a shared row each time', async (body, other) => {
  const { steps } = await prove(WALLET, (send) => send('PUT /notes/1', body), {
    seed: { notes: [{ id: 1 }] },
  });
  expect(steps.map((step) => step.body)).toEqual([other, body]);
});

it('finds out which values are seeded and which are unique', async () => {
  const handlers = {
    ...WALLET,
    'POST /seats': ({ db, body }) =>
      body.code !== 'SAVE' || db.all('seats').some(({ platz }) => platz === body.platz)
        ? 409
        : db.insert('seats', body),
  };
  const test = (send) => {
    send('POST /register', { email: 'ann@example.com' });
    send('POST /seats', { code: 'SAVE', platz: 'a7', showId: 1, idempotencyKey: 'k' });
  };
  const { steps } = await prove(handlers, test, { seed: { shows: [{ id: 1 }] } });
  expect(steps).toMatchObject([
    { body: { code: 'SAVE', platz: 'oa{id}', showId: 1, idempotencyKey: 'ob{id}' } },
  ]);
});

it('learns once that a path has the number of a resource, and not its equal id', async () => {
  const act = ({ db, id }) => (id === '1' ? db.insert('events', {}) : 404);
  const handlers = {
    'POST /issues': ({ db }) => db.insert('issues', { number: 1 }),
    'POST /issues/N/pin': act,
    'POST /issues/N/close': act,
  };
  const { steps, failed } = await prove(handlers, (send) => {
    for (const line of Object.keys(handlers)) send(line.replace('N', '1'));
  });
  expect(steps[0].capture).toEqual({ 'number-1': '$.number' });
  expect(failed).toHaveLength(1);
});

it('takes the new item from the end of a shared list', async () => {
  const handlers = {
    ...WALLET,
    'POST /notes': ({ db }) => db.insert('notes', {}) && {},
    'POST /notes/N/pay': ({ db, id }) =>
      db.get('notes', id).paid ? 409 : db.update('notes', id, { paid: true }),
  };
  const { steps } = await prove(handlers, (send) => {
    for (const line of ['POST /notes', 'GET /notes', 'POST /notes/1/pay']) send(line);
  });
  expect(steps).toMatchObject([{ post: '/notes' }, { capture: { 'id-1': '$[-1].id' } }, {}]);
});

it('notices a GraphQL error union, and names the operation', async () => {
  const handlers = {
    'POST /graphql'({ db, body: { query } }) {
      const [, name, id] = /(\w+)\(\w+: (\d+)/.exec(query);
      const step = { ship: 0, pay: 1 }[name];
      if (name === 'createOrder') return { data: { [name]: db.insert('orders', { step: 0 }) } };
      if (db.get('orders', id).step !== step) return { data: { [name]: { message: 'early' } } };
      db.update('orders', id, { step: step + 1 });
      return { data: { [name]: { id } } };
    },
  };
  const { steps, failed } = await prove(handlers, (send) => {
    for (const field of ['createOrder(size: 9)', 'ship(orderId: 1)', 'pay(orderId: 1)'])
      send('POST /graphql', { query: `mutation { ${field} { id } }` });
  });
  expect(steps).toHaveLength(3);
  expect(failed).toMatchObject([
    {
      failure: 'after POST /graphql createOrder: POST /graphql pay got status 200',
      response: '{"data":{"pay":{"message":"early"}}}',
    },
  ]);
});

it('replaces a stack whose shared account a replay has locked, and shows the response', async () => {
  const guarded = (handle) => (request) => (userOf(request) ? handle(request) : 401);
  const handlers = {
    'POST /close': guarded(({ db }) => db.update('users', 1, null)),
    'POST /notes': guarded(WALLET['POST /notes']),
  };
  const test = (send) => {
    send('POST /close');
    send('POST /notes', { title: 'a' }, as({ id: 1 }));
    send('POST /close', undefined, as({ id: 1 }));
  };
  const { actions, untested } = await prove(handlers, test, { seed: { users: [{ id: 1 }] } });
  expect(Object.keys(actions)).toEqual(['post-notes']);
  expect(untested.map(({ text }) => text)).toEqual([
    'POST /close was not tested: it cannot be repeated (POST /close got status 401: {"error":"refused","token":"***"})',
  ]);
});

it('does not rely on the data of earlier replays', async () => {
  const child = ({ db }) => (db.all('notes').length > 0 ? db.insert('children', {}) : 404);
  const { steps } = await prove({ ...WALLET, 'POST /child': child }, (send) => {
    send('POST /notes', { title: 'a' });
    send('POST /child');
  });
  expect(lines(steps)).toEqual(['post /notes', 'post /child']);
});

it('needs few replays for 10,000 requests of parallel tests with one account', async () => {
  const publish = ({ db, id }) => (db.get('notes', id).done ? db.insert('posts', {}) : 409);
  const { steps, attempts } = await prove(
    { ...WALLET, 'POST /notes/N/publish': publish },
    (send) => {
      const ann = as(send('POST /register', { email: 'ann@example.com' }));
      for (let round = 0; round < 50; round++) {
        const notes = Array.from({ length: 50 }, () => send('POST /notes', { title: 'a' }, ann));
        for (const line of ['PUT /notes/N', 'POST /notes/N/publish', 'GET /notes/N'])
          for (const { id } of notes) send(line.replace('N', id), { done: true }, ann);
      }
    },
  );
  expect(lines(steps)).toEqual([
    'post /register',
    'post /notes',
    'put /notes/{id-2}',
    'post /notes/{id-2}/publish',
  ]);
  expect(attempts).toBeLessThan(20);
});

it.each([
  ['POST /notes', 0, 'the time for replays ended'],
  ['DELETE /notes/7', 1, 'it never succeeded in the tests (status: 404)'],
  ['WEBSOCKET /', 1, 'cannot replay the messages'],
])('says why %s is left out', async (line, ms, reason) => {
  const handlers = { ...WALLET, 'WEBSOCKET /': () => 101 };
  const { untested } = await prove(handlers, (send) => send(line), { remainingMs: () => ms });
  expect(untested).toMatchObject([{ text: expect.stringContaining(reason) }]);
});

it.each([true, false])('prepares an idle write from another test (later: %s)', async (isLater) => {
  const handlers = {
    ...WALLET,
    'POST /notes/N/reset': ({ db, id }) => db.update('notes', id, { colour: null }),
  };
  const tests = [
    ['PUT /notes/N', { colour: 'red' }],
    ['POST /notes/N/reset', { requestId: 'r' }],
  ];
  const { actions } = await prove(handlers, (send) => {
    for (const [line, body] of isLater ? tests.toReversed() : tests) {
      const user = as(send('POST /register', { email: `${line.length}@example.com` }));
      const { id } = send('POST /notes', { colour: null }, user);
      send(line.replace('N', id), body, user);
      send(`GET /notes/${id}`, undefined, user);
    }
  });
  const { steps, reads } = actions['post-notes-id-reset'];
  expect(lines([...steps, ...reads])).toEqual([
    'post /register',
    'post /notes',
    'put /notes/{id-2}',
    'post /notes/{id-2}/reset',
    'get /notes/{id-2}',
  ]);
});

it.each([true, false])('names a write that the swept request lacks (sole: %s)', async (isSole) => {
  const order = ({ db, body }) =>
    body.gift && db.update('vouchers', 1, null) === 404 ? 409 : db.insert('orders', {});
  const test = (send) => {
    send('POST /orders', { gift: true });
    send('POST /orders', {});
  };
  const { steps, skipped } = await prove({ 'POST /orders': order }, test, {
    seed: { vouchers: [{ id: 1 }] },
    isSole,
  });
  expect(steps.map(({ body }) => body)).toEqual([{}]);
  expect(skipped).toMatchObject([{ name: 'DELETE FROM vouchers' }]);
});

it('does not take a POST for a read if any of its requests got status 202', async () => {
  const handlers = { 'POST /export': ({ body }) => (body.dryRun ? {} : 202) };
  const { actions } = await prove(handlers, (send) => {
    for (const dryRun of [true, false]) send('POST /export', { dryRun });
  });
  expect(Object.keys(actions)).toEqual(['post-export']);
});

it.each([
  JSON.stringify({ input: 'my "hidden" word' }),
  `bad value ${encodeURIComponent('my "hidden" word')}`,
  JSON.stringify({ input: 'hid' }),
  JSON.stringify({ password: 'a"hidden' }),
  'the bank refused hidden-in-env',
])('hides the secret in the response %s', (response) => {
  const recorded = new Map(['my "hidden" word', 'hid'].map((text) => [text, 'password']));
  expect(new SecretVariables(recorded, ['hidden-in-env']).redact(response)).not.toContain('hid');
});

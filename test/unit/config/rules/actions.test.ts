// The results of actions, what their requests contain, and their sessions.

import { Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { readFieldPlaceholders } from '../../../../src/config/steps/placeholders.ts';
import { LocatedFile } from '../../../../src/yaml/located-file.ts';
import { LocatedValue } from '../../../../src/yaml/located-value.ts';
import { reply, rulesClient } from '../../../support/rules-client.ts';

const reset = (response) => response.socket.resetAndDestroy();
const cut = (response) =>
  response.writeHead(200, { 'content-length': 99 }).write('{"st', () => response.socket.end());
const redirect = (location) => reply(302, '', { location });
const DECLINED = { data: null, errors: [{ message: 'declined' }] };
const STATES = { ok: { '$.state': 'paid' }, fail: { '$.state': 'declined' } };

it.each([
  [[201], {}, 'ok'],
  [[409], { fail: 409 }, 'fail'],
  [[409], {}, 'info'],
  [[DECLINED], { graphql: 'mutation { pay }' }, 'info'],
  [[DECLINED], { fail: { '$.errors[*].message': 'declined' } }, 'fail'],
  [[DECLINED], { ok: 200, fail: { '$.errors': { exists: true } } }, 'fail'],
  [[{ data: {}, errors: [] }], {}, 'ok'],
  [[{ jsonrpc: '2.0', error: { message: 'no' } }], {}, 'info'],
  [[{ state: 'paid' }], STATES, 'ok'],
  [[{ state: 'open' }], STATES, 'info'],
  [[reply(402, { state: 'declined' })], STATES, 'fail'],
  [[reply(500, { state: 'declined' })], STATES, 'info'],
  [[reply(409, { state: 'paid' })], STATES, 'info'],
  [[{ id: 7 }], { ok: { '$.id': '{id}' } }, 'ok'],
  [['a b'], { ok: { contains: 'a' }, fail: { contains: 'b' } }, 'info'],
  [[cut], {}, 'ok'],
  [[cut], { fail: STATES.fail }, 'info'],
  [[reply(500, '', { 'Ordeal-Replaced-Response': 'true' })], { fail: 500 }, 'info'],
  [[503], { fail: 409 }, 'info'],
  [[reset], {}, 'info'],
  [[303], {}, 'info'],
  [[303], { ok: 303 }, 'ok'],
  [[redirect('/orders/1')], { ok: { location: '/orders' } }, 'ok'],
  [[redirect('/enter?next=/orders')], { ok: { location: '/orders' } }, 'info'],
  [[], { nodes: ['down'] }, 'fail'],
  [[reset, 201], { retries: 1 }, 'ok'],
  [[500, 409], { retries: 1, fail: 409 }, 'info'],
  [[500], { retries: 1, nodes: ['up', 'down'] }, 'info'],
  [[409], { retries: 1, fail: 409 }, 'fail'],
])('replies %j to %j: %s', async (script, { nodes, ...fields }, type) => {
  const { act, received } = await rulesClient({
    nodes,
    action: { post: '/orders/{id}', ...fields },
  });
  expect((await act(script)).type).toBe(type);
  expect(received.map(({ url }) => url)).toEqual(script.map(() => '/orders/7'));
});

it('a request without a response is indeterminate', async () => {
  const { act } = await rulesClient({ action: { post: '/', timeout: '50ms' } });
  expect(await act([() => undefined])).toMatchObject({ type: 'info', error: { code: 'timeout' } });
});

it('stops reading a response of 1 GB', async () => {
  const { act } = await rulesClient({});
  const source = Readable.from(Array(1_024).fill(Buffer.alloc(1 << 20, 'x')));
  const { error } = await act([(response) => source.pipe(response)]);
  expect(error.text).toMatch(/ordeal.yaml:1.*larger than 64 MiB/);
  expect(source.readableEnded).toBe(false);
});

it('records each attempt, and a redirect without its query', async () => {
  const { act } = await rulesClient({ nodes: ['up', 'down'], action: { post: '/', retries: 3 } });
  expect((await act([redirect('/elsewhere?token=secret'), 201])).notes.attempts).toMatchObject([
    { node: 'up', result: 'status 302: redirect to /elsewhere' },
    { node: 'down' },
    { node: 'up', result: 'status 201' },
  ]);
});

it.each([
  [[200, 200, 200], 'ok'],
  [[409], 'fail'],
  [[500], 'info'],
  [[200, 409], 'info'],
  [[200, 200, 409], 'fail'],
  [[200, 200, 500], 'info'],
])('a flow of three steps with the replies %j: %s', async (script, type) => {
  const { act, received } = await rulesClient({
    action: { steps: Array(3).fill({ post: '/', fail: 409 }) },
  });
  expect((await act(script)).type).toBe(type);
  expect(received).toHaveLength(script.length);
});

describe('a captured value', () => {
  const ODD = 'a/b?c&d="{id}"';
  const ENCODED = encodeURIComponent(ODD);
  const FORM = { 'Content-Type': 'application/x-www-form-urlencoded' };
  async function sent(step, first = { x: ODD }, x = '$.x') {
    const { act, received } = await rulesClient({
      action: {
        steps: [
          { get: '/', capture: { x } },
          { post: '/', ...step },
        ],
      },
    });
    const { error } = await act([first, 200]);
    return received[1] ?? error;
  }

  it.each([
    [{ header: 'Location', regex: '(\\d+)$' }, reply(201, '', { location: '/a/12' }), '12'],
    [{ css: 'input[name=t]' }, '<form><INPUT value="a&amp;b" name=t>', 'a&b'],
    [{ css: 'p > a', attribute: 'href' }, '<a href=1></a><p><a href=2>', '2'],
    [{ cookie: 'X' }, reply(200, '', { 'set-cookie': 'X=a%3D' }), 'a='],
    [
      "$[?@.name == 'b'].id",
      [
        { name: 'a', id: 1 },
        { name: 'b', id: 2 },
      ],
      '2',
    ],
    ['$.id', '{"id": 9007199254740993}', '9007199254740993'],
  ])('comes from %j', async (selector, first, expected) => {
    expect((await sent({ body: '{x}' }, first, selector)).body).toBe(expected);
  });

  it.each([
    [{ post: '/{x}?q={x}' }, { url: `/${ENCODED}?q=${ENCODED}` }],
    [
      { headers: { Host: 'shop.example.test', X: '{x}' } },
      { headers: { host: 'shop.example.test', x: ODD } },
    ],
    [
      { basicAuth: { user: 'u', password: '{x}' } },
      { headers: { authorization: `Basic ${btoa(`u:${ODD}`)}` } },
    ],
    [{ form: { a: ['{x}', 2] } }, { body: `a=${ENCODED}&a=2` }],
    [{ headers: FORM, body: { a: '{x}' } }, { body: `a=${ENCODED}` }],
    [{ headers: FORM, body: 'a={x}' }, { body: `a=${ENCODED}` }],
    [
      { headers: { 'Content-Type': 'application/json' }, body: '{"a":"{x}","b":{id},"c":{x}}' },
      { body: JSON.stringify({ a: ODD, b: 7, c: ODD }) },
    ],
    [{ body: `\${id} $\${HOME}` }, { body: `$7 \${HOME}` }],
    [{ body: { query: 'mutation{order{id}}' } }, { body: '{"query":"mutation{order{id}}"}' }],
    [{ body: { query: '{id}' } }, { body: '{"query":7}' }],
    [
      { graphql: '{a(b: "{x}", c: {x}, d: {e: {id}}){id}}', variables: { v: '{id}' } },
      {
        body: JSON.stringify({
          query: `{a(b: ${JSON.stringify(ODD)}, c: ${JSON.stringify(ODD)}, d: {e: 7}){id}}`,
          variables: { v: 7 },
        }),
      },
    ],
  ])('stays text in %j', async (step, expected) => {
    expect(await sent(step)).toMatchObject(expected);
  });

  it('stays text in a multipart body', async () => {
    const x = '\r\n--ordeal-boundary--\r\n';
    const { body, headers } = await sent(
      { multipart: { a: '{x}', b: { filename: '{id}.txt', content: 'c' } } },
      { x },
    );
    const form = await new Response(body, { headers }).formData();
    expect([form.get('a'), form.get('b').name, await form.get('b').text()]).toEqual([
      x,
      '7.txt',
      'c',
    ]);
  });

  it('cannot add a header, leave its path or choose a host', async () => {
    expect((await sent({ headers: { X: '{x}' } }, { x: 'a\r\nB: c' })).text).toContain(
      'line break',
    );
    expect((await sent({ post: '/a/{x}/b' }, { x: '..' })).text).toContain(
      'cannot be part of a path',
    );
    expect((await sent({ post: '{x}/b' }, { x: 'http://other.invalid/a' })).url).toBe('/a/b');
  });
});

describe('a session', () => {
  const session = {
    steps: [{ post: '/login/{client}', capture: { t: '$' } }],
    headers: { T: '{t}', Host: 'shop.test' },
    renewOn: 401,
  };
  const login = (name) => reply(200, name, { 'set-cookie': `s=cookie-${name}; Path=/` });
  const open = (action) => rulesClient({ session, action, trial: [login('trial')] });
  const urls = (received) => received.map(({ url }) => url);

  it('is secret, and outlives its client', async () => {
    const { act, received, replace, secrets } = await open();
    await act([login('a'), 500]);
    await replace();
    await act();
    expect(received).toMatchObject([{ headers: { t: 'a', cookie: 's=cookie-a' } }]);
    expect(secrets).toEqual(['cookie-trial', 'trial', 'cookie-a', 'a']);
  });

  it('sends the headers that need no capture with its login', async () => {
    const [{ headers }] = (await open()).received;
    expect([headers.host, headers.t]).toEqual(['shop.test', undefined]);
  });

  it('ends after two unexpected rejections, which are not resent', async () => {
    const { act, received } = await open();
    await act([login('a'), 400]);
    await act([400]);
    expect(urls(received)).toEqual(['/7']);
    await act([login('b'), 200]);
    expect(urls(received)).toEqual(['/login/1', '/7']);
  });

  it('does not resend a request after a 5xx whose body matches renewOn', async () => {
    const { act, received } = await rulesClient({
      session: { ...session, renewOn: { contains: 'Log in' } },
      trial: [login('trial')],
    });
    await act([login('a'), reply(500, 'Log in'), login('b'), 200]);
    expect(urls(received)).toEqual(['/login/1', '/7']);
  });

  it('is renewed by a condition with a placeholder', async () => {
    const { act, received } = await rulesClient({
      session: { ...session, renewOn: { '$.expired': '{t}' } },
      trial: [login('trial')],
    });
    await act([login('a'), { expired: 'a' }, login('b'), 200]);
    expect(urls(received)).toEqual(['/login/1', '/7', '/login/1', '/7']);
  });

  it('ends after two failures of a script', async () => {
    const { act } = await open({ run: 'test {t} = new' });
    const outcomes = [await act([login('old')]), await act(), await act([login('new')])];
    expect(outcomes.map(({ type }) => type)).toEqual(['info', 'info', 'ok']);
  });

  it("is renewed for observations after a client's expired, and for the final ones", async () => {
    const check = { noRows: 'eventually', get: '/' };
    const { act, observe, observeFinally, received } = await rulesClient({
      session,
      check,
      trial: [login('trial'), []],
    });
    await act([login('a'), 401, login('b'), 200]);
    for (const read of [observe, observeFinally]) {
      await read(login('c'), []);
      expect(urls(received)).toEqual(['/login/0', '/']);
      await read([]);
      expect(urls(received)).toEqual(['/']);
    }
  });

  it('is renewed once for a request', async () => {
    const { act, received } = await open();
    expect((await act([login('a'), 401, login('b'), 401])).type).toBe('info');
    expect(urls(received)).toEqual(['/login/1', '/7', '/login/1', '/7']);
  });

  it('fails an action that it could not log in for', async () => {
    const { act } = await open();
    expect(await act([500])).toMatchObject({ type: 'fail', error: { code: 'client-login' } });
  });

  it('ends at a redirect to a login page, which acknowledges nothing', async () => {
    const { act, received } = await open({ post: '/', ok: 302 });
    expect((await act([login('a'), redirect('/admin/login/?next=/')])).type).toBe('info');
    expect((await act([login('b'), redirect('/done')])).type).toBe('ok');
    expect(urls(received)).toEqual(['/login/1', '/']);
  });

  it('is available to the setup, whose captures are available to actions', async () => {
    const setup = [{ post: '/users' }, { post: '/projects', session: true, capture: { p: '$' } }];
    const { act, received } = await rulesClient({
      setup,
      session,
      action: { post: '/{p}' },
      trial: [201, login('a'), 'demo'],
    });
    expect(received.map(({ headers }) => headers.t)).toEqual([undefined, undefined, 'a']);
    await act([login('b'), 200]);
    expect(received[1].url).toBe('/demo');
  });
});

describe('a placeholder without a value is never sent', () => {
  const wallet = { number: 7, owner: null };

  it.each([
    { post: '/{wallet.id}' },
    { post: '/{wallet.owner}' },
    { post: '/', headers: { wallet: '{wallet.id}' } },
    { post: '/', body: { to: ['{wallet.number.id}'] } },
    { post: '/', form: { to: '{wallet.id|text}' } },
    { post: '/', graphql: 'mutation { pay(to: {wallet.id}) }' },
    { post: '/', fail: { '$.wallet': '{wallet.id}' } },
    { command: 'echo {wallet.id}' },
    { run: ['echo', '{wallet.id}'] },
  ])('in %j', async (step) => {
    const { act, received } = await rulesClient({
      action: { ...step, values: { wallet: [wallet] } },
    });
    await expect(act([200], { wallet })).rejects.toThrow(
      /^ordeal.yaml:1.* has no value: wallet is \{ number, owner: null \}/,
    );
    expect(received).toEqual([]);
  });

  it.each([
    [{ post: '/{wallets[0].id}' }, '{wallets.0.id}'],
    [{ post: '/', body: { to: '{wallets.all[1]}' } }, '{wallets.all.1}'],
  ])('that would be sent as written: %j', async (step, meant) => {
    const action = { ...step, values: { wallets: [[wallet]] } };
    await expect(rulesClient({ action })).rejects.toMatchObject({ hint: `did you mean ${meant}?` });
  });

  it('whose name is misspelt in SQL', () => {
    const read = (sql) => {
      const at = new LocatedValue(new LocatedFile('ordeal.yaml', '{}'), { sql }, []);
      return readFieldPlaceholders(at, ['sql'], ['wallet']);
    };
    expect(() => read("select '{walet.id}'")).toThrow('unknown placeholder {walet.id}');
    expect(read("select '{example.com}', '{wallets}'")).toEqual([]);
  });

  it('in a later step, which ends only its action', async () => {
    const steps = [{ post: '/a', capture: { wallet: '$' } }, { post: '/{wallet.id}' }];
    const { act, received } = await rulesClient({ action: { steps } });
    expect(await act([wallet])).toMatchObject({ type: 'info', error: { code: 'no-capture' } });
    expect(received.map(({ url }) => url)).toEqual(['/a']);
  });

  it.each([
    { setup: [{ post: '/', capture: { wallet: '$' } }, { post: '/{wallet.id}' }] },
    {
      session: { steps: [{ post: '/', capture: { wallet: '$' } }], headers: { a: '{wallet.id}' } },
    },
  ])('before the run: %j', async (fields) => {
    await expect(rulesClient({ ...fields, trial: [wallet] })).rejects.toThrow(
      '{wallet.id} has no value',
    );
  });
});

// The outcomes that the S3 client reports, against a scripted server.

import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { expect, it, onTestFinished, vi } from 'vitest';
import { client } from '../../../suites/s3/client.ts';
import { accessProblem } from '../../../suites/s3/errors.ts';

type Reply = readonly [status: number, body?: string];

const call = { signal: new AbortController().signal };
const final = { ...call, isFinal: true };
const error = (status: number, code: string): Reply => [
  status,
  `<Error><Code>${code}</Code><Message>no</Message></Error>`,
];
const listing = (element: number, rest = ''): Reply => [
  200,
  `<ListBucketResult><Contents><Key>ordeal/sets/k/${element}</Key></Contents>${rest}</ListBucketResult>`,
];

async function open(replies: Reply[], options: object = { user: 'key', password: 'secret' }) {
  const requests: IncomingMessage[] = [];
  const server = createServer((request, response) => {
    const [status, body] = replies[requests.push(request) - 1] ?? [200];
    response.writeHead(status, { etag: '"tag"' }).end(body);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${server.address().port}`;
  const opened = await client({
    url: () => url,
    run: {},
    options: { bucket: 'mine', region: 'here', ...options },
  });
  onTestFinished(() => {
    opened.close();
    server.close();
  });
  return { ...opened, requests, server };
}

it.each([
  ['SlowDownWrite', error(503, 'SlowDownWrite')],
  ['NoSuchBucket', error(404, 'NoSuchBucket')],
  ['http-502', [502, '<html><body><hr>Bad Gateway</body></html>']],
])('sends a write once, and leaves it indeterminate after %s', async (code, reply) => {
  const { set, requests } = await open([reply]);
  await expect(set.add('k', 1, call)).rejects.toMatchObject({ code });
  expect(requests).toHaveLength(1);
});

it('fails a write that could not connect', async () => {
  const { set, server } = await open([]);
  await once(server.close(), 'close');
  expect(await set.add('k', 1, call)).toMatchObject({ type: 'fail' });
});

it('makes each compare-and-set conditional', async () => {
  const { register, requests } = await open([[200], [200, '1'], error(412, 'PreconditionFailed')]);
  expect(await register.cas('k', [null, 1], call)).toMatchObject({ type: 'ok' });
  expect(await register.cas('k', [1, 2], call)).toMatchObject({ type: 'fail' });
  expect(requests[0].headers['if-none-match']).toBe('*');
  expect(requests[2].headers['if-match']).toBe('"tag"');
});

it.each([
  ['precondition', [200, '7']],
  ['read-failed', error(500, 'InternalError')],
])('fails a compare-and-set with %s before it writes', async (code, reply) => {
  const { register, requests } = await open([reply]);
  expect(await register.cas('k', [1, 2], call)).toMatchObject({ type: 'fail', error: { code } });
  expect(requests).toHaveLength(1);
});

it('reads all pages of a listing', async () => {
  const more = '<IsTruncated>true</IsTruncated><NextContinuationToken>t</NextContinuationToken>';
  const { set } = await open([listing(1, more), listing(2)], { listings: 'trusted' });
  expect(await set.read('k', call)).toEqual([1, 2]);
});

it.each([
  ['intact', [200, '1'], [1]],
  ['empty', [200, ''], [-1]],
  ['missing', error(404, 'NoSuchKey'), []],
])('checks a listed object that is %s in the final read', async (_, reply, elements) => {
  const { set } = await open([listing(1), reply]);
  expect(await set.read('k', final)).toEqual(elements);
});

it('omits a listed object whose write was rolled back', async () => {
  const { set } = await open([listing(1), error(404, 'NoSuchKey')]);
  expect(await set.read('k', call)).toEqual([]);
});

it('takes an object that a trusted final listing omits for lost', async () => {
  const { set } = await open([[200], [200, '<ListBucketResult/>'], [200, '1']], {
    listings: 'trusted',
  });
  await set.add('k', 1, call);
  expect(await set.read('k', final)).toEqual([]);
});

it.each([
  ['listed', listing(1)],
  ['unlisted', [200, '<ListBucketResult/>']],
])('takes a stored object that is %s for lost only if it stays missing', async (_, page) => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const denial = [page, error(404, 'NoSuchKey')];
  const { set } = await open([[200], ...denial, ...denial]);
  await set.add('k', 1, call);
  await expect(set.read('k', final)).rejects.toThrow('missing so far');
  vi.advanceTimersByTime(18_000);
  expect(await set.read('k', final)).toEqual([]);
});

it.each([
  ['listed', listing(1)],
  ['unlisted', [200, '<ListBucketResult/>']],
])(
  'reports a corrupt object that is %s, even if the next attempt finds it intact',
  async (_, page) => {
    const { set } = await open([[200], page, [200, ''], listing(1), [200, '1']]);
    await set.add('k', 1, call);
    await expect(set.read('k', final)).rejects.toThrow();
    expect(await set.read('k', final)).toEqual(expect.arrayContaining([1, -1]));
  },
);

it('fails a final read while the listing omits a stored object', async () => {
  const { set } = await open([[200], [200, '<ListBucketResult/>'], [200, '1']]);
  await set.add('k', 1, call);
  await expect(set.read('k', final)).rejects.toThrow('omits the stored element 1');
});

it('takes a missing bucket for lost data only in the final read', async () => {
  const { set } = await open([error(404, 'NoSuchBucket'), error(404, 'NoSuchBucket')]);
  await expect(set.read('k', call)).rejects.toThrow('NoSuchBucket');
  expect(await set.read('k', final)).toEqual([]);
});

it.each([
  ['InvalidAccessKeyId', /secret key/],
  ['AccessDenied', /may create/],
  ['AuthorizationHeaderMalformed', /region/],
])('gives a remedy for %s', async (code, hint) => {
  const { set } = await open([error(403, code)]);
  expect((await set.read('k', call).catch(accessProblem)).hint).toMatch(hint);
});

it("ignores the user's AWS settings, even without a login", async () => {
  const other = await open([]);
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('AWS_ENDPOINT_URL', `http://127.0.0.1:${other.server.address().port}`);
  vi.stubEnv('AWS_ACCESS_KEY_ID', 'personal');
  vi.stubEnv('AWS_SECRET_ACCESS_KEY', 'personal');
  vi.stubEnv('AWS_DEFAULTS_MODE', 'invalid');
  vi.stubEnv('AWS_USE_FIPS_ENDPOINT', 'true');
  const { set, requests } = await open([], {});
  await set.add('k', 1, call);
  expect(requests[0].url).toMatch(/^\/mine\/ordeal\/sets\/k\/1\b/);
  expect(requests[0].headers.authorization).toBeUndefined();
});

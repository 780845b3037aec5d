import { expect, it } from 'vitest';
import { Secrets } from '../../../src/base/secrets/secrets.ts';
import { tokensIn, tokensInHeaders } from '../../../src/clients/http/tokens.ts';
import { lookalikeRedactor } from '../../../src/run/secrets/lookalikes.ts';

const TOKEN = '9f86d081884c7d659a2feaa0c55ad015';
const JWT = 'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOjF9.c2lnbmF0dXJl';

it('finds tokens at any depth, and leaves ids and messages', () => {
  const body = { access: JWT, data: [{ sessionId: TOKEN, id: `1${TOKEN}` }] };
  expect(tokensIn(body)).toEqual([JWT, TOKEN]);
  expect(tokensIn({ password: ['is much too short'], token: 'access_tokens' })).toEqual([]);
});

it.each([
  ['shop-auth-token', TOKEN],
  ['authorization', `Bearer ${TOKEN}`],
  ['location', `/welcome#access_token=${TOKEN}&state=1`],
  ['set-cookie', `a=${TOKEN}; Path=/`],
  ['set-cookie', `connect.sid=s%3A${TOKEN}.c2ln; Path=/`],
  ['set-cookie', `session=${btoa(JSON.stringify({ token: TOKEN }))}`],
])('finds the token in %s: %s', (name, value) => {
  expect(tokensInHeaders([[name, value]])).toContain(TOKEN);
});

it('hides words that look like a received token, and no others', () => {
  const uuid = '3f2b8c1e-5d4a-4b6f-9e7d-1a2b3c4d5e6f';
  const kept = [uuid, `${TOKEN}ab`, '1'.repeat(32)];
  const line = JSON.stringify([`\n${TOKEN.replace('9', '8')}`, `${JWT}x`, ...kept]);
  const redacted = lookalikeRedactor([TOKEN, JWT, uuid])(line);
  expect(JSON.parse(redacted)).toEqual(['\n[redacted]', '[redacted]', ...kept]);
});

it.each([
  ...['\x1b[32m', '\x1b[1;38;5;208m', '\x1b[m', '\x1b[2K', '\x1b(B', '\x9b32m', '\\u001b[32m'],
  ...['#033[32m', 'Bearer%20', 'token%3d', '%2520', '\\n', '\\u003d', '\\x20', '\\040', '#012'],
  // These only look like the start of an escape.
  ...["LIKE '%", '[', '(', 'C:\\', '#'],
])('hides a lookalike after %j', (before) => {
  const text = 'Bq7-x2Lk9Zr4Tn8Vw1Yc5_Hd3Jf6Gm0P';
  const redact = lookalikeRedactor([TOKEN, JWT, text]);
  const logged = (word: string) => JSON.stringify({ text: `${before}${word}\x1b[0m` });
  for (const token of ['b6d767d2f8ed5d21a44b0e5886680cb9', `${JWT}x`, text.replace('7', '8')])
    expect(redact(logged(token))).toBe(logged('[redacted]'));
  const commit = logged(`${TOKEN}0a1b2c3d`);
  expect(redact(commit)).toBe(commit);
});

it('hides a lookalike that is part of a name', () => {
  expect(lookalikeRedactor([TOKEN])(`"sess_${TOKEN}-1.lock"`)).toBe('"sess_[redacted]-1.lock"');
});

it('bounds the search of a response, and the secrets of a run', () => {
  expect(tokensIn({ token: Array(50_000).fill(TOKEN) }).length).toBeLessThan(1_000);
  const secrets = new Secrets({ values: ['x'.repeat(17e6), TOKEN], names: [] });
  expect([secrets.hasOverflowed, secrets.known.values]).toEqual([true, [TOKEN]]);
});

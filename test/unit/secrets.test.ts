import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { InputError, InputErrorList } from '../../src/base/errors.ts';
import {
  redactData,
  redactError,
  redactLogLine,
  redactRecord,
} from '../../src/base/secrets/redact-json.ts';
import { Secrets } from '../../src/base/secrets/secrets.ts';
import { clip } from '../../src/base/text.ts';
import { projectOf } from '../../src/config/compose/open-project.ts';
import { compareHistories } from '../../src/search/compare-histories.ts';
import { secretVariables } from '../../src/system/variables.ts';
import { projectWith } from '../support/project-files.ts';

const secretsWith = (...values: string[]) => new Secrets({ values, names: ['postgres-1'] });
const PASSWORD = 'Marker "ü" <&> 7/x';

describe('secrets', () => {
  it.each([
    PASSWORD,
    encodeURIComponent(PASSWORD),
    'Marker+%22%C3%BC%22+%3C%26%3E+7%2Fx',
    'Marker \\"\\u00fc\\" <&> 7\\/x',
    'Marker &quot;ü&quot; &lt;&amp;&gt; 7/x',
  ])('replaces %s in a log line', (text) => {
    const line = redactLogLine(secretsWith(PASSWORD), JSON.stringify({ text: `a${text}b` }));
    expect(JSON.parse(line).text).toMatch(/^a\[redacted-1[.\d]*\]b$/);
  });

  it.each([
    ['postgresql+psycopg://me:Marker%401@db/x', 'Marker@1'],
    [`Marker'"\\1`, `Marker\\'"\\\\1`],
    ["Marker'1", "Marker''1"],
    ['Marker+/1=', 'Marker+/1\\u003d'],
    ['Marker+/1=', 'Marker\\u002B/1='],
    ['Marker+/1=', 'Marker /1='],
    ['Marker+/1=', 'Marker+&#x2F;1&#x3D;'],
  ])('recognises %s in %s', (value, text) => {
    expect(secretsWith(value).redact(text)).toMatch(/^\[redacted-1[.\d]*\]$/);
  });

  it.each(['a', 'ab', 'abc'])('replaces the Basic password of %s', (user) => {
    const header = Buffer.from(`${user}:${PASSWORD}`).toString('base64');
    expect(secretsWith(PASSWORD).redact(header)).toMatch(/^.{3,6}\[redacted-1\.\d+\].{0,3}$/);
  });

  it('replaces a clipped secret, and leaves markers alone', () => {
    const secrets = secretsWith(PASSWORD, 'redacted');
    expect(secrets.redact(secrets.redact(clip(`got ${PASSWORD}`, 15)))).toBe('got [redacted]…');
  });

  it('ignores short values, numbers and names', () => {
    expect(secretsWith('', '1', 'en', '1000', '1234567890', '1000.50', 'postgres').isEmpty).toBe(
      true,
    );
  });

  it('keeps the structure of records', () => {
    const record = { verdict: 'invalid', details: { type: 'invoke', invoke: 1 }, text: 'invoke' };
    expect(redactRecord(secretsWith('invoke', 'invalid'), record)).toEqual({
      ...record,
      text: '[redacted-1]',
    });
  });

  it('keeps a UUID a UUID, and a generated id as it is', () => {
    const [cart, id] = ['a', 'b'].map((digit) => `${digit}2345678-1234-4234-8234-123456789abc`);
    const secrets = secretsWith(cart, id, id.slice(0, 8));
    secrets.publish(id);
    const marker = 'ffffffff-ffff-ffff-ffff-000000000001';
    expect(redactData(secrets, [cart, cart.toUpperCase(), id])).toEqual([
      marker,
      marker.toUpperCase(),
      id,
    ]);
  });

  it('removes all secrets reversibly, so that different texts stay different', async () => {
    const word = (minLength: number, maxLength: number) =>
      fc.string({ unit: fc.constantFrom('x', 'y'), minLength, maxLength });
    await fc.assert(
      fc.property(fc.uniqueArray(word(6, 9)), word(30, 60), (values, text) => {
        const redacted = secretsWith(...values).redactExactly(text);
        expect(values.filter((value) => redacted.includes(value))).toEqual([]);
        expect(redacted.replace(/\[redacted-(\d+)\]/g, (_, number) => values[number - 1])).toBe(
          text,
        );
      }),
    );
  });

  it('redacts the hints and causes of errors', () => {
    const cause = new Error(PASSWORD);
    const problem = new InputError({ message: PASSWORD, hint: PASSWORD, cause });
    const error = new InputErrorList([problem]);
    redactError(secretsWith(PASSWORD), error);
    expect([error.message, error.stack, problem.hint, cause.stack].join()).not.toContain('Marker');
  });

  it('lets a replay differ only where a secret was replaced', () => {
    expect(compareHistories(['a [redacted-1] b'], ['a token b']).same).toBe(true);
    expect(compareHistories(['a [redacted-1] b'], ['a token c']).same).toBe(false);
  });

  it('distinguishes the secrets of a Compose file from its settings', () => {
    const folder = projectWith({
      '.env':
        'TAG=8f3a9c1d\nBUG=double-charge\nA=swordfish\nB=swordfish\nC=swordfish\nD=x8Kq2mZp\nAPI_KEY=swordfish',
      'compose.yaml': `services:
  app:
    image: app:$TAG
    command: serve --requirepass $A --bug $BUG
    environment: [BUG=$BUG, DB_PASSWORD=$B, "URL=pg://me:$C@db", OTHER=$D, API_KEY]`,
    });
    const { variables } = projectOf({ path: `${folder}/ordeal.yaml`, text: '' }, 'compose.yaml');
    expect(
      secretVariables(variables)
        .map(({ name }) => name)
        .sort(),
    ).toEqual(['A', 'API_KEY', 'B', 'C', 'D']);
  });
});

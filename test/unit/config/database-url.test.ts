// The connection URLs of database steps.

import { expect, it } from 'vitest';
import { parseDatabaseUrl } from '../../../src/config/databases/database-url.ts';
import { secretVariables } from '../../../src/system/variables.ts';
import { attachedSystem } from '../../support/attached-system.ts';
import { databaseStep } from '../../support/database-step.ts';

it('reads the login and all hosts', () => {
  expect(parseDatabaseUrl('mongodb://app:p%2Fa@ss@a:1,[::1]/shop?authSource=users&w=1')).toEqual({
    driver: 'mongodb',
    hosts: [{ host: 'a', port: 1 }, { host: '::1' }],
    login: { user: 'app', password: 'p/a@ss', database: 'shop', authSource: 'users' },
  });
});

it.each([
  ['redis://db', undefined],
  ['rediss://db', {}],
  ['rediss://db?ssl_cert_reqs=none', { verify: false }],
  ['postgres://db?sslmode=disable', false],
  ['postgres://db?sslmode=require&sslrootcert=system', {}],
  ['postgresql+asyncpg://db?sslrootcert=a&sslcert=b&sslkey=c', { ca: 'a', cert: 'b', key: 'c' }],
  ['mysql://db?ssl-mode=VERIFY_IDENTITY&ssl-ca=a', { ca: 'a' }],
  ['mongodb://db?tls=true&tlsInsecure=false&tlsCertificateKeyFile=a', { cert: 'a', key: 'a' }],
])('reads the TLS setting of %s', (url, tls) => {
  expect(parseDatabaseUrl(url).tls).toEqual(tls);
});

it.each([
  ['postgres://app:1/hidden@db', /url: expected SCHEME:\S+$/],
  ['postgres://app:1?hidden@db', /url: expected SCHEME:\S+$/],
  ['postgres://db?sslmode=prefer', 'does not fall back'],
  ['postgres://db?sslmode=requir', 'sslmode has an unknown value'],
  ['postgres://db?ssl=true&sslmode=disable', 'both enabled and disabled'],
  ['postgres://db?schema=shop', 'the parameter schema is not supported'],
  ['postgres://localhost', 'localhost is not a Compose service'],
  ['postgres://db:5433', 'db has no port 5433'],
  ['redis://db', 'sql cannot query redis'],
  ['mongodb+srv://db', 'SRV records are not supported'],
])('refuses %s', (url, message) => {
  expect(() => databaseStep({ sql: 'SELECT 1', url }, { db: { image: 'postgres' } })).toThrow(
    message,
  );
});

it('hides the password of a URL, and loads without its variable', async () => {
  const { system } = await attachedSystem([8443], {
    actions: { add: { sql: 'SELECT 1', url: 'postgres://app:the%20password@127.0.0.1' } },
    checks: { none: { noRows: 'always', sql: 'SELECT 1', url: `\${UNSET_URL}` } },
  });
  expect(secretVariables(system.variables())).toMatchObject([{ value: 'the password' }]);
  expect(system.variables().at(-1)).toMatchObject({ name: 'UNSET_URL', isRequired: true });
});

// The values of a Compose project that a run hides, and those that stay readable.

import { afterEach, expect, it, vi } from 'vitest';
import { Secrets } from '../../../../src/base/secrets/secrets.ts';
import { openProject } from '../../../../src/config/compose/open-project.ts';
import { neededVariables, secretVariables } from '../../../../src/system/variables.ts';
import { projectWith } from '../../../support/project-files.ts';

afterEach(() => vi.unstubAllEnvs());

function read({ app = {}, others = {}, top = {}, files = {} }) {
  const compose = { services: { app: { image: 'app', ...app }, ...others }, ...top };
  const folder = projectWith({ 'compose.yaml': JSON.stringify(compose), Dockerfile: '', ...files });
  const { variables, notes } = openProject(`${folder}/compose.yaml`);
  const values = secretVariables(variables).map(({ value }) => value);
  const secrets = new Secrets({ values, names: [] });
  const hides = (text: string): boolean => secrets.redact(text) !== text;
  return { hides, values, notes, needed: neededVariables(variables) };
}

const granted = (kind: string, source: object) => ({
  app: { [kind]: ['a'] },
  top: { [kind]: { a: source } },
});
const envFile = (text: string) => ({ app: { env_file: 'app.env' }, files: { 'app.env': text } });
const secretFile = (text: string) => ({
  ...granted('secrets', { file: 'a.txt' }),
  files: { 'a.txt': text },
});

it.each([
  ['a secret', granted('secrets', { environment: 'WORD' })],
  ['a config', granted('configs', { content: 'port = 80\npassword = $WORD' })],
  ['an env file', envFile('DB_PASSWORD=$WORD')],
  ['a connection string', { app: { environment: { DB: 'Server=$DB_AT;Password=$WORD' } } }],
  ['.env', { app: { environment: ['TOKEN_A'] }, files: { '.env': 'TOKEN_A=$WORD' } }],
  ['a build argument', { app: { build: { args: { NPM_TOKEN: '$WORD' } } } }],
  ['a health check', { app: { healthcheck: { test: ['CMD', 'ping', '--password', '$WORD'] } } }],
  ['a key that is named like a field', { app: { environment: { source: 'pg://me:$WORD@db' } } }],
])('hides a variable of the shell in %s, and needs it to reproduce the run', (_, project) => {
  vi.stubEnv('WORD', 'swordfish');
  const { hides, needed } = read(project);
  expect(hides('swordfish')).toBe(true);
  expect(needed).toContain('WORD');
});

it.each([
  ['swordfish', envFile('API_KEY=swordfish')],
  ['sk_live_4Dq81xLm0Zp7', envFile('STRIPE=sk_live_4Dq81xLm0Zp7')],
  ['swordfish', envFile('DATABASE_URL=postgres://app:swordfish@db/shop')],
  ['swordfish', envFile('DB=Server=db;Password=swordfish;Database=shop')],
  ['swordfish', secretFile('swordfish\n')],
  ['sk_live_4Dq81xLm0Zp7', secretFile('STRIPE=sk_live_4Dq81xLm0Zp7')],
  ['sk_live_4Dq81xLm0Zp7', secretFile('{"key":"sk_live_4Dq81xLm0Zp7"}')],
  ['4Dq81xLm0Zp7', secretFile('db:5432:shop:app:4Dq81xLm0Zp7')],
  ['swordfish', secretFile('{"user":"app","password":"swordfish"}')],
  ['MIIEvQIBADANBg', secretFile('-----BEGIN KEY-----\nMIIEvQIBADANBg\n-----END KEY-----\n')],
])('hides %s from a file, and needs no variable (%#)', (secret, project) => {
  const { hides, needed } = read(project);
  expect([hides(secret), needed]).toEqual([true, []]);
});

it('hides both values of a name that two env files set', () => {
  const { values } = read({
    app: { env_file: 'a.env' },
    others: { worker: { image: 'app', env_file: 'b.env' } },
    files: { 'a.env': 'API_KEY=swordfish', 'b.env': 'API_KEY=sailfish' },
  });
  expect(values).toEqual(['swordfish', 'sailfish']);
});

it('keeps the settings of an env file readable', () => {
  const settings = `NODE_ENV=production
    DB_HOST=postgres1
    POSTGRES_PASSWORD=postgres
    DATABASE_URL=postgres://postgres:postgres@db:5432/shop?sslmode=disable
    DB_PASSWORD_FILE=/run/secrets/db
    TOKEN_URL=http://token-service:8080/oauth2/token
    COOKIE_DOMAIN=localhost
    JAVA_OPTS=-Xmx512m -XX:+UseG1GC -XX:MaxRAMPercentage=75
    MAIL_FROM=shop@example.com
    SERVICE=OrderService2`;
  expect(read(envFile(settings)).values).toEqual([]);
});

it('keeps an image tag and a setting beside a password readable', () => {
  const { values } = read({
    app: { image: 'app:$REV', env_file: '.env', command: 'serve $REV --token=$WORD $STAGE' },
    files: { '.env': 'REV=8f3a9c1d\nWORD=swordfish\nSTAGE=staging' },
  });
  expect(values).toEqual(['swordfish']);
});

it.each([secretFile('x'.repeat(70_000)), granted('secrets', { file: '.' })])(
  'notes a secret that it cannot hide (%#)',
  (project) => expect(read(project).notes.join()).toMatch(/the secret a is not .* not hidden/),
);

it.each([
  ['forceSync=no', false],
  ['zookeeper.forceSync=no tickTime=500', false],
  ['keyStorePassword=1234', true],
  ['licenseKey=ABCD-EFGH-1234-WXYZ', true],
  ['correctHorseBattery', true],
  ['correctHorseBattery==', true],
  ['forceSync=4Dq81xLm0Zp7', true],
])('decides whether the value %s in .env is hidden', (value, isHidden) => {
  const { hides } = read({
    app: { environment: { EXTRA: '$EXTRA' } },
    files: { '.env': `EXTRA='${value}'` },
  });
  expect(hides(value)).toBe(isHidden);
});

// The user's registry credentials, found as the `docker` command finds them: in config.json and
// through its credential helpers. They go to the engine in a request header, and nowhere else.
// https://docs.docker.com/reference/cli/docker/login/#credential-stores

import { homedir } from 'node:os';
import { join } from 'node:path';
import { LIMITS, RefusedInputError } from '../../../base/input/limits.ts';
import { readText } from '../../../base/input/read-file.ts';

/** As the engine's API takes them. */
export interface Credentials {
  readonly serveraddress: string;
  readonly username?: string;
  readonly password?: string;
  readonly identitytoken?: string;
  readonly registrytoken?: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** Docker Hub's key in config.json and in credential stores. */
const HUB = 'https://index.docker.io/v1/';
const HUB_HOSTS = ['docker.io', 'index.docker.io', 'registry-1.docker.io'];
/** A helper may wait for the user to unlock a keychain. */
const HELPER_DEADLINE_MS = 60_000;
/** The user name with which a helper marks an identity token. */
const TOKEN_USER = '<token>';

/** The registry of an image, as credentials are filed under it. */
export function registryOf(image: string): string {
  const [first = '', ...rest] = image.split('/');
  const isHost = rest.length > 0 && (/[.:A-Z]/.test(first) || first === 'localhost');
  return isHost ? serverOf(first) : HUB;
}

/** For one pull or build. A failed lookup is no error, since the image may be public. */
export class RegistryCredentials {
  readonly #variables: NodeJS.ProcessEnv;
  readonly #config: Fields;
  readonly #problems = new Set<string>();
  readonly #secrets = new Set<string>();

  constructor(variables: NodeJS.ProcessEnv = process.env) {
    this.#variables = variables;
    const folder = variables['DOCKER_CONFIG'] || join(homedir(), '.docker');
    this.#config = this.#read(join(folder, 'config.json'));
  }

  /** Null where the user has none for this registry. */
  async of(registry: string): Promise<Credentials | null> {
    const helper = textOf(this.#entry('credHelpers', registry) ?? this.#config['credsStore']);
    const found =
      (helper === '' ? null : await this.#fromHelper(helper, registry)) ??
      fromFile(registry, fieldsOf(this.#entry('auths', registry)));
    for (const secret of [found?.password, found?.identitytoken, found?.registrytoken]) {
      if (secret) this.#secrets.add(secret);
    }
    if (found?.password) {
      this.#secrets.add(Buffer.from(`${found.username}:${found.password}`).toString('base64'));
    }
    return found;
  }

  /** By registry. Only the engine knows which of them a build needs. */
  async all(): Promise<Readonly<Record<string, Credentials>>> {
    const store = textOf(this.#config['credsStore']);
    const stored = store === '' ? {} : await this.#ask(store, 'list', '');
    const known = [this.#config['auths'], this.#config['credHelpers'], stored];
    const registries = new Set(known.flatMap((one) => Object.keys(fieldsOf(one)).map(serverOf)));
    const found = await Promise.all([...registries].map((registry) => this.of(registry)));
    return Object.fromEntries(found.flatMap((one) => (one ? [[one.serveraddress, one]] : [])));
  }

  /** A failure's text without the secrets that were handed out, and with the failed lookups. */
  explain(failure: string): string {
    const hidden = [...this.#secrets].reduce((text, one) => text.replaceAll(one, '***'), failure);
    return [hidden, ...this.#problems].join('; ');
  }

  #entry(section: 'auths' | 'credHelpers', registry: string): unknown {
    const entries = fieldsOf(this.#config[section]);
    const key = Object.keys(entries).find((one) => serverOf(one) === registry);
    return entries[registry] ?? entries[key ?? registry];
  }

  #read(path: string): Fields {
    try {
      return fieldsOf(JSON.parse(readText(path, LIMITS.settings)));
    } catch (error) {
      if (error instanceof RefusedInputError) throw error;
      // The parser's message quotes the file.
      const { code = 'invalid JSON' } = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
      if (code !== 'ENOENT') this.#problems.add(`${path} cannot be read (${code})`);
      return {};
    }
  }

  async #fromHelper(helper: string, serveraddress: string): Promise<Credentials | null> {
    const answer = await this.#ask(helper, 'get', serveraddress);
    const username = textOf(answer['Username']);
    const secret = textOf(answer['Secret']);
    if (secret === '') return null;
    if (username === TOKEN_USER) return { serveraddress, identitytoken: secret };
    return { serveraddress, username, password: secret };
  }

  /** Empty where the helper fails. Its output may hold secrets, so no message includes it. */
  async #ask(helper: string, action: 'get' | 'list', input: string): Promise<Fields> {
    const program = `docker-credential-${helper}`;
    const fail = (how: string): Fields => {
      this.#problems.add(`the credential helper ${program} ${how}`);
      return {};
    };
    const { execa } = await import('execa');
    const options = { env: this.#variables, extendEnv: false, timeout: HELPER_DEADLINE_MS };
    const result = await execa(program, [action], { ...options, input, reject: false });
    if (result.code === 'ENOENT') return fail('is not installed');
    if (result.timedOut) return fail('did not respond');
    if (result.failed && result.stdout?.includes('credentials not found')) return {};
    if (result.failed) return fail(`failed (${result.exitCode ?? result.signal ?? result.code})`);
    try {
      return fieldsOf(JSON.parse(result.stdout));
    } catch {
      return fail('returned invalid JSON');
    }
  }
}

function fromFile(serveraddress: string, entry: Fields): Credentials | null {
  const decoded = Buffer.from(textOf(entry['auth']), 'base64').toString('utf8');
  const [, username = entry['username'], password = entry['password']] =
    /^([^:]*):(.*)$/s.exec(decoded) ?? [];
  const { identitytoken, registrytoken } = entry;
  const given = Object.entries({ username, password, identitytoken, registrytoken }).filter(
    ([, value]) => textOf(value) !== '',
  );
  return given.length === 0 ? null : { serveraddress, ...Object.fromEntries(given) };
}

/** Old configurations have URLs as keys: `https://registry.example/v2/`. */
function serverOf(key: string): string {
  const [host = ''] = key.replace(/^https?:\/\//, '').split('/');
  return HUB_HOSTS.includes(host) ? HUB : host;
}

function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

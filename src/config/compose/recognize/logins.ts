// Infers the login of a client or a database step from a server's services. It is never stored.

import type { ServerFacts } from '../../../clients/ready/server-facts.ts';
import type { ServiceLogin, ServiceView } from '../../../clients/ready/service-facts.ts';
import { serverNamed } from '../../../registry/servers.ts';
import type { ComposeService } from '../types.ts';
import { identify } from './identify.ts';
import { databaseOf, declaredServer, defaultsOf, writtenKind } from './known-images.ts';
import { viewOf, writtenView } from './service-view.ts';

export type Credentials = Readonly<Partial<Record<'user' | 'password' | 'database', string>>>;

export interface InferredLogin {
  readonly settings: Readonly<Record<string, string>>;
  /** Such as `POSTGRES_PASSWORD of db1`; null if no secret was found. */
  readonly source: string | null;
}

function defined(login: ServiceLogin = {}): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(login).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])),
  );
}

/** For a database step. `user` selects an account if the service defines several. */
export function credentialsOf(
  database: string,
  service: ComposeService,
  user?: string,
): Credentials {
  return defined(defaultsOf(serverNamed(database)).steps?.login(writtenView(service), user));
}

/** For a driver. The earlier `services` take precedence. `user` is the one that the config names. */
export function inferLogin(
  server: ServerFacts | undefined,
  services: readonly ComposeService[],
  user?: string,
): InferredLogin {
  const none: InferredLogin = { settings: {}, source: null };
  if (server?.services?.login === undefined) return none;
  const own = services.filter((each) => identify(each, server)?.server === server);
  const ofKind = (kind: string): readonly ComposeService[] =>
    own.filter((each) => identify(each, server)?.kind === kind);
  const data = ofKind('data');
  const { status } = defaultsOf(server);
  // With the defaults, one service decides, even if it has no password.
  const ordered = [...data, ...services.filter((each) => data.length === 0 && !writtenKind(each))];
  const decisive =
    ordered.find((each) => declaredServer(each) === server) ??
    ordered.find((each) => databaseOf(each) === server.name);
  const candidates = decisive ? [decisive] : [...data, ...(status ? [] : ofKind('proxy'))];
  const logins = candidates.map((each) =>
    loginOf(server, viewOf(each), services.map(viewOf), user),
  );
  const mayBeOpen = decisive !== undefined || status === undefined;
  const login =
    logins.find(({ source }) => source !== null) ?? (mayBeOpen ? logins[0] : none) ?? none;
  if (user === undefined || user === (login.settings['user'] ?? 'default')) return login;
  const { password: _, ...settings } = login.settings;
  return mayBeOpen ? { settings, source: null } : none;
}

function loginOf(
  { services, client }: ServerFacts,
  view: ServiceView,
  all: readonly ServiceView[],
  user?: string,
): InferredLogin {
  const requested: string[] = [];
  const variable = (...names: readonly string[]): string | undefined => {
    requested.push(...names);
    return view.variable(...names);
  };
  const settings = defined(services?.login?.({ ...view, variable }, all, user));
  const [, other] =
    Object.entries(settings).find(([key]) => client?.settings?.[key]?.isSecret) ?? [];
  const secret = settings['password'] ?? other;
  if (secret === undefined) return { settings, source: null };
  const name = requested.find(
    (each) =>
      !/USER(NAME)?$|DB$/.test(each.replace('_SUPERUSER', '')) && view.variable(each) === secret,
  );
  return { settings, source: `${name ?? 'the configuration'} of ${view.name}` };
}

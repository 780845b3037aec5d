// Reads the fields of a database step that say where and how it connects.

import { InputError } from '../../base/errors.ts';
import type { DatabaseAccess } from '../../clients/databases/database-source.ts';
import { fillKnown, namesIn, variablesIn } from '../../clients/template.ts';
import type { TlsSetting } from '../../clients/tls/settings.ts';
import { tlsVariables } from '../../clients/tls/variables.ts';
import { portName } from '../../registry/servers.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { type Credentials, credentialsOf } from '../compose/recognize/logins.ts';
import { instancesOf } from '../compose/recognize/service-names.ts';
import { writtenView } from '../compose/recognize/service-view.ts';
import { fillTls } from '../read-tls.ts';
import { isComposed, type RuleTargets } from '../rules/targets.ts';
import type { SystemContext } from '../steps/context.ts';
import { type DatabaseUrl, parseDatabaseUrl } from './database-url.ts';
import { DATABASES, type Database, findDatabase, findPort } from './find-database.ts';

type ConnectionContext = Pick<SystemContext, 'system' | 'targets' | 'variables'>;

/**
 * Throws an `InputError` with the position. Null if `url` needs a variable that is not set, which
 * is an error only in a run.
 */
export function readConnection(
  step: LocatedValue,
  query: LocatedValue,
  context: ConnectionContext,
): DatabaseAccess | null {
  const { variables, targets } = context;
  const [urlAt, tlsAt] = [step.field('url'), step.field('tls')];
  const placeIn =
    (fallback: LocatedValue) =>
    (field: string): string =>
      (tlsAt?.field(field) ?? fallback).place;
  const ofStep = fillTls(tlsAt?.value as TlsSetting | undefined, variables, placeIn(step));
  const load = (tls: TlsSetting | undefined, at: LocatedValue): TlsSetting | undefined => {
    variables.used.push(...tlsVariables(tls, variables.folder, placeIn(at)));
    return tls;
  };
  if (urlAt === null) return { tls: load(ofStep, step), ...inferConnection(step, query, targets) };
  const [other] = ['service', 'port', 'driver'].flatMap((name) => step.field(name) ?? []);
  if (other !== undefined)
    throw other.problem(`${other.key} cannot be combined with url`, 'remove one of the two');
  const url = readUrl(urlAt, context);
  if (url === null) {
    load(ofStep, step);
    return null;
  }
  const database = DATABASES.find(({ name, kind }) => name === url.driver && kind === query.key);
  if (database === undefined)
    throw urlAt.problem(
      `url: ${query.key} cannot query ${url.driver}`,
      'correct the scheme, or the kind of the step',
    );
  const tls = load(mergeTls(urlAt, url.tls, ofStep), typeof url.tls === 'object' ? urlAt : step);
  return {
    database,
    instances: instancesAt(urlAt, url, database, context),
    inferred: url.login,
    tls,
  };
}

function inferConnection(
  step: LocatedValue,
  query: LocatedValue,
  targets: RuleTargets,
): Omit<DatabaseAccess, 'tls'> {
  const { database, services } = findDatabase(step, query, targets);
  const instances = services.flatMap((service) => {
    const port = findPort(step, service, database);
    return instancesOf(service).map((node) => ({ node, port }));
  });
  // In a replica set, often only one member has the variables.
  const inferred: Credentials = Object.assign(
    {},
    ...services.map((service) => {
      const name = database.rules?.database?.(
        writtenView(service),
        targets.services.filter(isComposed).map(writtenView),
      );
      const user = step.field('user')?.text();
      return { ...credentialsOf(database.name, service, user), ...(name && { database: name }) };
    }),
  );
  return { database, instances, inferred };
}

function readUrl(at: LocatedValue, { variables }: ConnectionContext): DatabaseUrl | null {
  const template = at.text();
  if (namesIn(template).length > 0)
    throw at.problem('url cannot contain a placeholder', `write a variable as \${NAME}`);
  variables.use(template, at.place);
  if (
    variablesIn(template).some(
      ({ name, isRequired }) => isRequired && variables.valueOf(name) === undefined,
    )
  )
    return null;
  try {
    const url = parseDatabaseUrl(fillKnown(template, variables.scope));
    variables.addSecret('the password', url.login.password ?? '', at.place);
    return url;
  } catch (error) {
    throw error instanceof InputError ? at.problem(error.message, error.hint) : error;
  }
}

/** The step's own `tls` takes precedence. */
function mergeTls(
  at: LocatedValue,
  ofUrl: DatabaseUrl['tls'],
  ofStep: TlsSetting | undefined,
): TlsSetting | undefined {
  if (ofStep && typeof ofUrl === 'object') {
    const { verify: _, ...files } = ofUrl;
    return { ...files, ...(ofStep !== true && ofStep) };
  }
  if (ofStep !== undefined) return ofStep;
  if (ofUrl !== 'optional') return ofUrl;
  throw at.problem(
    'url: Ordeal does not fall back from TLS to plain text',
    'add tls: true, tls: { ca: FILE } or tls: false to the step',
  );
}

/** A database outside a stack that Ordeal starts would keep the rows of earlier runs. */
function instancesAt(
  at: LocatedValue,
  { hosts }: DatabaseUrl,
  database: Database,
  { system, targets }: ConnectionContext,
): DatabaseAccess['instances'] {
  if (system.field('attach') !== null)
    return hosts.map(({ host, port = database.port }) => ({ node: host, port }));
  const services = targets.services.filter(isComposed);
  return hosts.flatMap(({ host, port = database.port }) => {
    const service = services.find(({ name, hostname, aliases }) =>
      [name, hostname, ...aliases].includes(host),
    );
    if (service === undefined)
      throw at.problem(
        `url: ${host} is not a Compose service`,
        "use the service's name; only a system with attach can query another host",
      );
    if (!service.ports.includes(port))
      throw at.problem(
        `url: ${service.name} has no port ${port}`,
        'use the port inside the container, and list it in expose',
      );
    return instancesOf(service).map((node) => ({ node, port: portName(port) }));
  });
}

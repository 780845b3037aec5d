// Distinguishes one-shot jobs, such as migrations and seeds, from long-running services. Compose has
// no field for this, and a worker has no ports either, so a job needs positive evidence.

import type { ComposeValue } from '../files/compose-value.ts';
import { durationOf } from '../service/amounts.ts';
import { checkKeys } from '../service/fields.ts';
import type { ComposeService, JobSettings } from '../types.ts';
import { identify } from './identify.ts';
import { mentionsTool, startsTool } from './known-images.ts';
import { isStore } from './service-kinds.ts';
import { wordsOf } from './service-view.ts';

export type Lifetime = 'job' | 'long-running' | 'unknown';

const JOB_NAME =
  /(^|[-_.])(init(db)?|create[-_.]?(admin|bucket|cert|cluster|database|db|index(es)?|keyspace|queue|schema|table|topic|(super)?user)s?|migrat(e|or|ions?)|setup|seed(s|er)?|fixtures?|bootstrap|flyway|liquibase)($|[-_.])/i;
const JOB_COMMAND =
  /(^|[\s/:])(migrat(e|ions?)|seed(s|er)?|loaddata|flyway|liquibase|alembic|db:(setup|prepare))($|[\s.:])/;
const WORKER =
  /(^|[^a-z])(workers?|consumers?|serve|(run)?server|daemon|scheduler|crond?|watch(er)?|monitor|subscribe|listener|sidekiq)($|[^a-z/])/i;
const ENDLESS = /\bsleep inf|\btail -[fF]|\bwhile (true|:|sleep)/;

/** Reads `x-ordeal`; null if it does not say whether the service is a job. */
export function readJobSettings(service: ComposeValue): JobSettings | null {
  const at = service.field('x-ordeal');
  if (at === null) return null;
  checkKeys(at, ['job', 'timeout']);
  const isJob = at.field('job')?.flag();
  const timeout = at.field('timeout');
  if (timeout === null) return isJob === undefined ? null : { isJob };
  if (isJob !== true) throw timeout.problem('timeout applies only to jobs', 'add job: true');
  const timeoutMs = durationOf(timeout);
  if (timeoutMs === 0) throw timeout.invalid('a positive duration such as 10m');
  return { isJob, timeoutMs };
}

export function lifetimeOf(service: ComposeService, all: readonly ComposeService[]): Lifetime {
  const { name, job } = service;
  if (job !== null) return job.isJob ? 'job' : 'long-running';
  const awaited = all.flatMap(({ after }) => after).filter((each) => each.service === name);
  if (awaited.some(({ until }) => until === 'completed')) return 'job';
  if (awaited.some(({ until }) => until === 'healthy') || isServer(service)) return 'long-running';
  const script = wordsOf(service).join(' ');
  const command = lastCommandOf(service);
  const looksLikeJob = JOB_NAME.test(name) || JOB_COMMAND.test(command) || startsTool(service);
  if (namesWorker(`${name} ${command}`) || ENDLESS.test(script))
    return looksLikeJob ? 'unknown' : 'long-running';
  return looksLikeJob ? 'job' : 'unknown';
}

/** In `migrate && exec app`, the last command decides. */
function lastCommandOf(service: ComposeService): string {
  const commands = wordsOf(service)
    .join(' ')
    .split(/&&|[;\n]/);
  return commands.findLast((part) => part.trim() !== '') ?? '';
}

/** An option such as --bootstrap-server says nothing about the program. */
function namesWorker(words: string): boolean {
  return WORKER.test(words.replace(/\s-\S+/g, ''));
}

/** A job often shares its image, and so the image's ports, with a server, but not its command. */
function isServer(service: ComposeService): boolean {
  const { ports, process, restartPolicy } = service;
  if (restartPolicy?.when === 'always' || (process.healthcheck ?? []).length > 0) return true;
  return ports.length > 0 && (listsPorts(service) || wordsOf(service).length === 0);
}

export function listsPorts({ at }: ComposeService): boolean {
  return (at.field('ports') ?? at.field('expose')) !== null;
}

/** The candidates for nodes. A database's command-line tool is not one, even in a loop. */
export function longRunning(services: readonly ComposeService[]): readonly ComposeService[] {
  return services.filter((each) => lifetimeOf(each, services) !== 'job' && !runsOnlyTool(each));
}

/** An application may name its database in an argument, or wait for it with such a tool. */
function runsOnlyTool(service: ComposeService): boolean {
  if (service.job !== null) return false;
  if (isStore(service)) return mentionsTool(service);
  const endsInWorker = namesWorker(lastCommandOf(service));
  return startsTool(service) && !listsPorts(service) && !endsInWorker;
}

/** The reason why `init` does not make a service a node; null if it does. */
export function whyNotDrafted(
  service: ComposeService,
  all: readonly ComposeService[],
): string | null {
  const reason = whyNotNode(service, all);
  const identity = identify(service);
  if (identity === null || service.job !== null || waitingFor(service, all)) return reason;
  if (identity.kind === 'tool')
    return reason ?? (listsPorts(service) ? null : "it runs a database's command-line tool");
  // The first member of a cluster often has a name such as `bootstrap` or `seed`.
  const isMisread = runsOnlyTool(service) && !startsTool(service) && identity.cluster !== undefined;
  return (identity.startsServer || isMisread) && !/init|setup/.test(service.name) ? null : reason;
}

function waitingFor(
  { name }: ComposeService,
  all: readonly ComposeService[],
): ComposeService | undefined {
  return all.find(({ after }) =>
    after.some((each) => each.service === name && each.until === 'completed'),
  );
}

/** The same from the Compose file alone, for an application whose config lists no nodes. */
export function whyNotNode(service: ComposeService, all: readonly ComposeService[]): string | null {
  if (service.job !== null) return service.job.isJob ? 'x-ordeal declares it a job' : null;
  const waiting = waitingFor(service, all);
  if (waiting !== undefined) return `${waiting.name} waits for it to complete`;
  if (runsOnlyTool(service)) return "it runs a database's command-line tool";
  if (isNamedLikeJob(service)) return 'its name suggests a one-shot job';
  return lifetimeOf(service, all) === 'job' ? 'its name or command suggests a one-shot job' : null;
}

/** False for servers such as `cassandra-seed`, or `seed-shop` with a published port. */
function isNamedLikeJob(service: ComposeService): boolean {
  const { name, at } = service;
  const serves = at.field('ports') !== null || isStore(service);
  return JOB_NAME.test(name) && !WORKER.test(name) && !(serves && wordsOf(service).length === 0);
}

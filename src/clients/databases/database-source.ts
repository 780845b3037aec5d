// Performs a database step on the current members of its service, or on the hosts of its URL.

import { START_WITHIN_MS } from '../../base/start-limit.ts';
import type { HookLinks } from '../../config/definition.ts';
import type { NodeId } from '../../node/types.ts';
import { serverNamed } from '../../registry/servers.ts';
import { DOUBTFUL_MS, FirstUse } from '../first-use.ts';
import { type RowSource, UnsentError } from '../steps/source.ts';
import { fillKnown } from '../template.ts';
import { accessProblemOf } from '../tls/access-problem.ts';
import { tlsContextOf } from '../tls/context.ts';
import type { TlsSetting } from '../tls/settings.ts';
import { withTls } from '../tls/with-tls.ts';
import type { DatabaseConnection, Driver, Login, Query, Target } from './driver.ts';
import { queryPrimary } from './query-primary.ts';

/** A node and the name of its port, or the host and port number of a server outside the system. */
interface Instance {
  readonly node: NodeId;
  readonly port: string | number;
}

export interface DatabaseAccess {
  readonly database: { readonly name?: string; readonly package: string; readonly driver: Driver };
  readonly instances: readonly Instance[];
  /** The login that the Compose file or the URL implies. */
  readonly inferred: Login;
  readonly tls: TlsSetting | undefined;
}

export interface DatabaseQuery extends DatabaseAccess, Omit<Query, 'scope'> {
  readonly isAction: boolean;
  /** The fields of the login that the step sets, with their templates. */
  readonly overrides: readonly (readonly [string, string])[];
}

export function databaseSource(step: DatabaseQuery): RowSource {
  const { database, instances, inferred, tls, overrides, template, expectsNoRows } = step;
  return {
    packages: [database.package],
    usesTls: Boolean(tls),
    async read(cluster, scope, signal) {
      const cause = tls === undefined && serverNamed(database.name)?.client?.whyUnverified?.();
      if (cause) tlsContextOf(cluster).warnUnverified(cause);
      const filled = overrides.map(([name, text]) => [name, fillKnown(text, scope)]);
      const login: Login = { ...inferred, ...Object.fromEntries(filled) };
      // Spares and removed nodes are left out.
      const members = instances.filter(
        ({ node }) => cluster.nodes.includes(node) || !cluster.allNodes.includes(node),
      );
      const used = members.length > 0 ? members : instances;
      const { isAttached } = tlsContextOf(cluster);
      const targets = new Map<Target, Instance>(
        used.map((each) => [{ ...targetOf(cluster, each, tls), ...login, isAttached }, each]),
      );
      const driver: Driver = async (target, abort) => {
        const connection = await database.driver(target, abort);
        return {
          ...connection,
          open: () => open(connection, cluster, step, targets.get(target) as Instance),
        };
      };
      return await queryPrimary(
        driver,
        [...targets.keys()],
        { template, scope, expectsNoRows },
        signal,
      );
    },
  };
}

function targetOf(
  cluster: HookLinks,
  { node, port }: Instance,
  setting: TlsSetting | undefined,
): Target {
  const isOutside = typeof port === 'number';
  const address = isOutside ? { host: node, port } : cluster.address(port, node);
  if (!setting) return { ...address, ...(setting === false && { tls: false }) };
  const fields = { ...(isOutside && { serverName: node }), ...(setting !== true && setting) };
  return { ...address, tls: withTls(cluster, fields).tls?.(node) };
}

/** Each instance has its own certificate, but a login must work on only one: an arbiter has no users. */
async function open(
  connection: DatabaseConnection,
  cluster: HookLinks,
  step: DatabaseQuery,
  instance: Instance,
): Promise<boolean> {
  const uses = { tls: new FirstUse(cluster, instance), login: new FirstUse(cluster, step) };
  try {
    const isPrimary = await connection.open();
    uses.tls.accept();
    uses.login.accept();
    return isPrimary;
  } catch (cause) {
    const problem = accessProblemOf(cause);
    if (problem === null) throw cause;
    const hint = problem.hint
      .replace("the client's", "the step's")
      .replace(/docs\/reference\/\w+\.md/, 'docs/reference/steps.md');
    uses[problem.kind].refuse(
      instance.node,
      { ...problem, hint },
      problem.kind === 'tls' ? 0 : loginGraceMs(cluster, step),
      START_WITHIN_MS,
    );
    throw problem.kind === 'tls' ? new UnsentError(problem.message, { cause }) : cause;
  }
}

/** Setup steps and checks have their own retries for a server that is still creating its accounts. */
function loginGraceMs(cluster: HookLinks, { instances, isAction }: DatabaseQuery): number {
  if (!isAction && !tlsContextOf(cluster).isAttached) return Number.POSITIVE_INFINITY;
  return instances.length > 1 ? DOUBTFUL_MS : 0;
}

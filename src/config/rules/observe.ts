// The three ways to observe a system: an HTTP request, a command in a service, and SQL. Each
// returns a list of rows. They do not use the clients' connections, which faults may break.

import { InputError } from '../../base/errors.ts';
import type { Json, JsonObject } from '../../base/json.ts';
import { clip } from '../../base/text.ts';
import type { NodeId } from '../../node/types.ts';
import { type PathStep, valueAt } from '../clients/json-path.ts';
import { readyClient } from '../clients/ready-client.ts';
import { readAnswer, sendRequest } from '../clients/send-request.ts';
import type { ClientLinks, HookLinks } from '../definition.ts';
import { portOf } from '../yaml/http-status.ts';
import type { YamlAction, YamlCheck } from './rules-schema.ts';

/** Rejects with an `InputError` if the observation itself is wrong, so that retrying is useless. */
export type Observe = (cluster: HookLinks, signal: AbortSignal) => Promise<readonly Json[]>;

type ObservedNodes = readonly NodeId[] | 'all';

const SHOWN_LENGTH = 160;
const SQL_SYNTAX_ERROR = '42601';

export function byHttp(check: YamlCheck, path: readonly PathStep[], nodes: ObservedNodes): Observe {
  const next = rotate(nodes);
  return async (cluster, signal) => {
    const scope = { options: cluster.options };
    const url = urlOf(cluster, next(cluster), check);
    const response = await sendRequest(url, check, scope, { signal, redirect: 'manual' });
    const text = await response.text();
    const shown = clip(text, SHOWN_LENGTH);
    if (!response.ok) throw new Error(`status ${response.status}: ${shown}`);
    const found = valueAt(readAnswer(text), path);
    if (Array.isArray(found)) return found;
    if (found !== undefined && check.sum !== undefined) return [found];
    // Go encodes an empty list as null.
    if (found === null) return [];
    throw new InputError({
      message: `expected a list at ${check.value ?? '$'} in the response, got ${shown}`,
      hint: 'set value to the path of the rows, such as $.items[*].id',
    });
  };
}

export function byCommand(command: string | readonly string[], nodes: ObservedNodes): Observe {
  const argv = typeof command === 'string' ? ['sh', '-c', command] : command;
  const next = rotate(nodes);
  return async (cluster) => {
    const lines = (await cluster.exec(argv, next(cluster))).split('\n');
    return lines.map((line) => line.trim()).filter((line) => line !== '');
  };
}

interface SqlClient {
  readonly query: (sql: string) => Promise<readonly JsonObject[]>;
  readonly close: () => void;
}

/** A row of one column is that column's value. */
export function bySql(sql: string, nodes: ObservedNodes, credentials: JsonObject): Observe {
  const open = readyClient('postgresql', credentials);
  return async (cluster, signal) => {
    const client: SqlClient = await open({
      ...cluster,
      nodes: present(nodes, cluster),
    } as HookLinks & ClientLinks);
    signal.addEventListener('abort', client.close);
    try {
      const rows = JSON.parse(JSON.stringify(await client.query(sql))) as readonly JsonObject[];
      return rows.map((row) =>
        Object.keys(row).length === 1 ? (Object.values(row)[0] as Json) : row,
      );
    } catch (error) {
      const { code, message } = error as Error & { readonly code?: string };
      if (code !== SQL_SYNTAX_ERROR) throw error;
      throw new InputError({ message, hint: 'correct the query', cause: error });
    } finally {
      client.close();
    }
  };
}

export function urlOf(
  links: Pick<HookLinks, 'addresses' | 'url'>,
  node: NodeId,
  { port }: Pick<YamlAction, 'port'>,
): string {
  const [first = ''] = Object.keys(links.addresses[node] ?? {});
  return links.url(
    port === undefined ? first : portOf(/^\d+$/.test(`${port}`) ? Number(port) : port),
    node,
  );
}

/** Replicas take turns, so that one that is down does not hide the state. */
function rotate(nodes: ObservedNodes): (cluster: HookLinks) => NodeId {
  let turn = 0;
  return (cluster) => {
    const candidates = present(nodes, cluster);
    return candidates[turn++ % candidates.length] as NodeId;
  };
}

/** Leaves out spares and removed nodes. */
function present(nodes: ObservedNodes, cluster: HookLinks): readonly NodeId[] {
  if (nodes === 'all') return cluster.nodes;
  const found = nodes.filter((node) => cluster.nodes.includes(node));
  return found.length === 0 ? nodes : found;
}

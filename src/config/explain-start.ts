// Why a system of the user's own does not come to serve: what the definition says, held against
// what is there.

import { NodeError, type OrdealError, StartExitError } from '../base/errors.ts';
import { startHint } from '../base/start-hint.ts';
import { START_WITHIN_HINT } from '../base/start-limit.ts';
import { sanitize } from '../base/text.ts';
import type { NodeId } from '../node/types.ts';
import type { FailedStart } from '../system/system.ts';
import type { OwnSystem } from './own.ts';

const CONNECT_TIMEOUT_MS = 500;
/** An exception, unless it says that the command's script is missing. */
const PROGRAM_ERROR = /(Error|Exception)( \[\w+\])?: (?!Cannot find module '\/)/;

export async function explainStart(
  { definition, folder, shapeOf, placeOfField }: OwnSystem,
  { waitedMs, statuses, statusErrors, lastLines, exits, access }: FailedStart,
): Promise<OrdealError> {
  const nodes = [...statuses.keys()];
  const placeOf = (node: NodeId, field: string): string =>
    shapeOf(node, nodes).place ?? placeOfField(field);
  const [exit] = exits;
  if (exit !== undefined) {
    const message = `${placeOf(exit.node, 'run')}: ${exit.node} exited during startup: ${exit.reason}`;
    if (
      /^exited with code 0\b/.test(exit.reason) &&
      shapeOf(exit.node, nodes).place !== undefined
    ) {
      const hint =
        'a one-off job cannot be a node: list only long-running services, such as nodes: [kv1, kv2]';
      return new StartExitError({ message, hint });
    }
    const remedy =
      startHint(exit.reason, folder) ??
      (PROGRAM_ERROR.test(exit.reason)
        ? 'the program started, and then failed with this error'
        : `check its command in the definition of ${definition.name}`);
    const hint = `${remedy}; full log: nodes/${exit.node}.log in the run folder`;
    return new StartExitError({ message, hint });
  }
  const waited = `${definition.name} did not become ready within ${waitedMs / 1_000} s`;
  const [silent] = [...statuses].find(([, status]) => status === null) ?? [];
  const logged = silent ?? nodes[0] ?? '';
  const lastLine = sanitize(lastLines?.get(logged) ?? '');
  const overdue = (message: string, hint: string): NodeError =>
    new NodeError({
      message: lastLine === '' ? message : `${message}; last log line of ${logged}: ${lastLine}`,
      hint: `${START_WITHIN_HINT}; ${hint}`,
    });
  const way = silent === undefined ? null : access(silent);
  const [port] = way === null ? [] : shapeOf(way.node, way.nodes).ports;
  if (way !== null && port !== undefined) {
    const address = await way.endpoint(port);
    if (!(await way.isListening(port, CONNECT_TIMEOUT_MS))) {
      // A forwarded or tunnelled port has a number that the user does not know.
      const number = address.host === '127.0.0.1' ? '' : ` (${address.port})`;
      const message = `${placeOf(silent ?? '', 'ports')}: ${waited}: nothing is listening on port ${port}${number} of ${silent}`;
      const hint = `otherwise make the node listen on 0.0.0.0, or correct the port; full log: nodes/${silent}.log`;
      return overdue(message, hint);
    }
  }
  if (silent !== undefined) {
    const error = statusErrors.get(silent);
    const outcome = error === undefined ? 'returned null' : `failed: ${error}`;
    const message = `${placeOf(silent, 'status')}: ${waited}: status() of ${silent} ${outcome}`;
    const hint = error?.includes('took longer than')
      ? 'if the request is slow, raise its time limit with statusTimeoutMs'
      : `otherwise check the status request; full log: nodes/${silent}.log`;
    return overdue(message, hint);
  }
  const roles = [...statuses].map(([node, status]) => `${node} ${status?.role}`).join(', ');
  const message = `${placeOfField('ready')}: ${waited}: ready() never returned true`;
  return overdue(message, `last reported roles: ${roles}`);
}

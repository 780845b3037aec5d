// The errors for a client or hook that passes an invalid port, node or command.

import { HookError, InputError } from '../base/errors.ts';
import { hintFor } from '../base/suggest.ts';
import type { NodeId } from '../node/types.ts';

/** Only other nodes have the port. */
export class AbsentPortError extends InputError {}

/** The name may come from a response, such as the empty leader of a starting server. */
export class UnknownNodeError extends InputError {
  readonly node: string;

  constructor(node: NodeId, nodes: readonly NodeId[], cause: unknown) {
    super({ message: `unknown node '${node}'`, hint: hintFor(String(node), nodes), cause });
    this.node = String(node);
  }
}

/** `ports` are those of this node. `isDeclared` is whether any node has `port`. */
export function portError(
  node: NodeId,
  port: string,
  ports: readonly string[],
  isDeclared: boolean,
): InputError {
  const hint =
    ports.length === 0 ? 'the node declares no ports' : `valid values: ${ports.join(', ')}`;
  if (port === 'peers') {
    return new HookError({
      message: "the port name 'peers' is reserved for traffic between nodes",
      hint: `to use that port in a client or hook, declare it under another name; ${hint}`,
    });
  }
  const parts = { message: `${node} has no port '${port}'`, hint };
  return isDeclared ? new AbsentPortError(parts) : new HookError(parts);
}

export function argvError(argv: unknown): HookError {
  return new HookError({
    message: `exec: expected a list of words, got a value of type ${typeof argv}`,
    hint: "to run a shell line, pass ['sh', '-c', line]",
  });
}

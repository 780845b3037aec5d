// Performs a `maintenance` command on a node.

import type { MaintenanceDefinition, MaintenanceHook } from '../../config/definition.ts';
import { send } from '../http/send.ts';
import { urlOf } from './http-status.ts';

export function maintenanceHook({ run, post, port }: MaintenanceDefinition): MaintenanceHook {
  if (typeof run === 'function') return run;
  if (run !== undefined)
    return ({ exec }) => exec(typeof run === 'string' ? ['sh', '-c', run] : run);
  return async (node, signal) => {
    const { ok, status } = await send({ url: urlOf(node, port) + post, method: 'POST' }, signal);
    if (!ok) throw new Error(`POST ${post} returned status ${status}`);
  };
}

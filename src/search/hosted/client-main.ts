// The main module of the simulated process that runs a system's client and hooks.

import { reopenSystem } from '../../config/reopen-system.ts';
import { encodeError } from './sent-error.ts';
import { SystemServer } from './system-server.ts';

const { channel } = new SystemServer(
  (origin, workload) => {
    // Set only now, so that variables such as NODE_OPTIONS do not affect Node.js itself.
    // The simulator has only UTC, whatever the time zone of this machine.
    Object.assign(process.env, origin.env, { TZ: 'UTC' });
    return reopenSystem(origin, workload);
  },
  (message) => process.send?.(message),
);
process.on('message', (message) => channel.receive(message));
process.on('uncaughtException', (error) => channel.notify('crashed', encodeError(error)));

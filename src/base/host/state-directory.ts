// The directory for the journals that `ordeal clean` reads, whichever project a killed run was in.

import { homedir } from 'node:os';
import { join } from 'node:path';

export function stateDirectory(): string {
  return join(process.env['XDG_STATE_HOME'] || join(homedir(), '.local', 'state'), 'ordeal');
}

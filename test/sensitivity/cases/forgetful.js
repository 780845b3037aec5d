// Two bugs: a restart loses all sets, and /health then fails for ever. Clients are still served.

import { existsSync, writeFileSync } from 'node:fs';
import { serve } from './http.js';

const marker = `${process.env.DATA}/started`;
const hasRestarted = existsSync(marker);
writeFileSync(marker, '');

const sets = {};

serve(({ operation, key, value }) => {
  if (operation === 'health' && hasRestarted) throw new Error('not ready');
  sets[key] ??= [];
  if (operation === 'add') sets[key].push(value);
  return sets[key];
});

// Registers on one node. BUGS lists `stale`, which serves some reads from an old copy, and `refused`,
// which applies some writes that it refuses.

import { serve } from './http.js';

const bugs = process.env.BUGS.split(',');
const [values, previous] = [new Map(), new Map()];
let requests = 0;

serve(({ operation, key, value }) => {
  const isFaulty = ++requests % 15 === 0;
  if (operation === 'read')
    return (isFaulty && bugs.includes('stale') ? previous : values).get(key) ?? null;
  previous.set(key, values.get(key));
  values.set(key, value);
  if (isFaulty && bugs.includes('refused')) throw Object.assign(new Error('busy'), { status: 409 });
  return null;
});

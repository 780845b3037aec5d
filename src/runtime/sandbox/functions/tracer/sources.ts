// The tracer's C files. The build copies them into `dist`, so they are beside this module there too.

import { fileURLToPath } from 'node:url';

const PARTS = ['main', 'memory', 'processes', 'sites', 'stops', 'system', 'traps'];

export function tracerSources(): readonly string[] {
  return ['tracer.h', ...PARTS.map((part) => `tracer-${part}.c`)].map((name) =>
    fileURLToPath(new URL(name, import.meta.url)),
  );
}

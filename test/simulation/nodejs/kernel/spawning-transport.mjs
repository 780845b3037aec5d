// A pino transport that tries to leave the simulation.

import { spawn } from 'node:child_process';

// biome-ignore lint/style/noDefaultExport: pino loads the default export of a transport.
export default () => spawn('true').stdin;

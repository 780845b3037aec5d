// A pino transport that tries to leave the simulation.

import { spawn } from 'node:child_process';

export default () => spawn('true').stdin;

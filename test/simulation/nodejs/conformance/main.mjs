// Prints the same lines on real Node.js and in simulation. Its argument is an empty directory.

import { checks as builtins } from './builtins.mjs';
import { checks as crypto } from './crypto.mjs';
import { checks as eventLoop } from './event-loop.mjs';
import { checks as files } from './files.mjs';
import { checks as network } from './network.mjs';

for (const checks of [eventLoop, builtins, crypto, files, network]) {
  for (const [name, check] of Object.entries(checks)) {
    console.log(`${name}: ${JSON.stringify(await check())}`);
  }
}

setInterval(() => console.log('an unreferenced timer kept the process alive'), 3_600_000).unref();
process.once('beforeExit', () => setTimeout(() => console.log('timer after beforeExit'), 1));
process.on('exit', (code) => console.log(`exit: ${code}`));
process.exitCode = 7;

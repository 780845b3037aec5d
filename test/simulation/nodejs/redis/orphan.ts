// Starts a stopped process in a server home, prints where both are, and waits to be killed.

import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { openServerHome } from '../../../../src/runtime/sim/stepped/server-home.ts';

const home = await openServerHome('sh');
const child = home.spawn('/bin/sh', ['-c', 'id -u; kill -STOP $$']);
const [uid] = await once(child.process.stdout as Readable, 'data');
process.stdout.write(JSON.stringify({ uid: Number(uid), pid: child.process.pid, path: home.path }));

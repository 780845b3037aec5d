// Runs the `postgres` image in the simulator, with the PostgreSQL binaries of this machine.

import { createHash } from 'node:crypto';
import type { ServerProcess } from '../../../implementation.ts';
import type { Launcher, ProcessDriver } from '../../os/types.ts';
import { openServerHome } from '../server-home.ts';
import { createDataDirectory, isInTmpfs, resetDataDirectory } from './data-directory.ts';
import { POSTGRESQL_PRELOAD } from './frames.ts';
import { passwordScript, readInitScripts } from './init-scripts.ts';
import { findInstallation } from './installation.ts';
import { PostgresProcess, type SetupStep } from './process.ts';
import { controlPathOf, dataDirectoryOf, RealServer } from './real-server.ts';
import { imageOf, readSettings } from './settings.ts';
import { encodeSession } from './wire.ts';

export const postgresqlDriver: ProcessDriver = {
  usesFiles: false,
  matches: (process) => imageOf(process) !== null,
  open,
};

async function open(first: ServerProcess): Promise<Launcher> {
  const image = imageOf(first) ?? 'postgres';
  const settings = readSettings(first);
  const scripts = readInitScripts(first);
  const home = await openServerHome('PostgreSQL', POSTGRESQL_PRELOAD);
  try {
    // Rejects an unusable path before the run starts.
    controlPathOf(home);
    const installation = await findInstallation(image);
    const data = dataDirectoryOf(home);
    const initial = isInTmpfs(first, image) ? `${data}.initial` : null;
    await createDataDirectory(initial ?? data, installation, settings);
    const setup: SetupStep[] = [passwordScript(settings), ...scripts]
      .filter((script) => script.length > 0)
      .map((script) => encodeSession(settings, script));
    // The image always restarts the server after the scripts. Only changed settings need that.
    if (scripts.flat().some(({ sql }) => /^alter\s+system\b/i.test(sql))) setup.push('restart');
    let server: RealServer | null = null;
    return {
      identify: () => ({
        postgresql: installation.version,
        initScripts: createHash('sha256').update(JSON.stringify(scripts)).digest('hex'),
      }),
      stopSignal: () => 'SIGINT',
      start(process, context) {
        // The same binaries would run, so an upgrade would pass without being tested.
        if (imageOf(process) !== image) context.refused({ what: 'a change of the postgres image' });
        const current = readSettings(process);
        const isNew = server === null || initial !== null;
        if (initial !== null) resetDataDirectory(data, initial);
        const spawn = (): RealServer => {
          server = new RealServer(home, installation, current);
          return server;
        };
        return new PostgresProcess(spawn, context, current.port, isNew ? setup : []);
      },
      close() {
        server?.kill();
        return home.close();
      },
    };
  } catch (error) {
    await home.close();
    throw error;
  }
}

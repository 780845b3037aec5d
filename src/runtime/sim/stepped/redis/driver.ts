// Runs this machine's redis-server as a process of the simulation.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { CapabilityError } from '../../../../base/errors.ts';
import type { NodeId } from '../../../../node/types.ts';
import { findBinary, isExecutable } from '../../../host/find-binary.ts';
import type { ServerProcess } from '../../../implementation.ts';
import type { Launcher, ProcessDriver } from '../../os/types.ts';
import type { ServerChild } from '../server-child.ts';
import { openServerHome, type ServerHome } from '../server-home.ts';
import { redisCommandOf } from './command-line.ts';
import { REDIS_PRELOAD } from './frames.ts';
import { RedisProcess } from './process.ts';
import { ACL_PATH, type RedisSettings, redisSettingsOf } from './settings.ts';

/** In older versions, the child that rewrites the AOF needs its parent to run at the same time. */
const MAJOR_VERSION_MIN = 7;
const CONFIG_PATH = '../redis.conf';
const INSTALL = `install Redis ${MAJOR_VERSION_MIN} or later (Debian: apt-get install redis-server), or use --runtime docker`;

export const redisDriver: ProcessDriver = {
  usesFiles: false,
  matches: (process) => redisCommandOf(process) !== null,
  async open(process, node) {
    const { program } = redisSettingsOf(process, node);
    const home = await openServerHome('Redis', REDIS_PRELOAD);
    try {
      return createLauncher(home, node, await versionOf(findRedis(program, process), home));
    } catch (error) {
      await home.close();
      throw error;
    }
  },
};

function createLauncher(home: ServerHome, node: NodeId, version: string): Launcher {
  let child: ServerChild | null = null;
  return {
    identify: () => ({ redis: version }),
    start(process, context) {
      const settings = redisSettingsOf(process, node);
      const spawn = async (): Promise<ServerChild> => {
        await child?.kill();
        child = home.spawn(findRedis(settings.program, process), [CONFIG_PATH], {
          cwd: prepareData(home, settings),
          env: { ORDEAL_LOCKSTEP: '1' },
          hasChannel: true,
        });
        return child;
      };
      return new RedisProcess(context, { home, port: settings.port, spawn });
    },
    close: () => home.close(),
  };
}

/** `--binary` puts its directory into the PATH of the process. */
export function findRedis(program: string, { env }: ServerProcess): string {
  const paths = env['PATH']?.split(delimiter).map((directory) => join(directory, program));
  const found = paths?.find(isExecutable) ?? findBinary(program);
  if (found !== null) return found;
  const message = `a simulated Redis needs ${program} on this machine, but it was not found`;
  throw new CapabilityError({ message, hint: INSTALL });
}

async function versionOf(binary: string, home: ServerHome): Promise<string> {
  const child = home.spawn(binary, ['--version']);
  const reason = await child.ended;
  const output = child.takeOutput().trim();
  const version = /^\w+ server v=([\d.]+)/.exec(output)?.[1];
  if (version === undefined) {
    throw new CapabilityError({
      message: `${binary} --version failed: ${output.split('\n')[0] || reason}`,
      hint: 'a simulated Redis never runs as root, so other users must be able to execute it and to enter TMPDIR',
    });
  }
  if (Number.parseInt(version, 10) >= MAJOR_VERSION_MIN) return version;
  throw new CapabilityError({ message: `Redis ${version} cannot be simulated`, hint: INSTALL });
}

/** Writes the configuration, and returns the data directory. */
function prepareData(home: ServerHome, { config, acl, keepsData }: RedisSettings): string {
  const data = join(home.path, 'data');
  if (!keepsData) rmSync(data, { recursive: true, force: true });
  if (mkdirSync(data, { recursive: true }) !== undefined) home.own(data);
  for (const [name, text] of Object.entries({ [CONFIG_PATH]: config, [ACL_PATH]: acl })) {
    const path = join(data, name);
    // The directory belongs to the server's account, so never write through a link in it.
    rmSync(path, { force: true });
    writeFileSync(path, text, { flag: 'wx' });
    home.own(path);
  }
  return data;
}

// Builds a Dockerfile: with BuildKit, as Compose does, or else with the builder of the engine's API.

import { dirname } from 'node:path';
import type Docker from 'dockerode';
import { InputError, messageOf } from '../../../base/errors.ts';
import { LIMITS } from '../../../base/input/limits.ts';
import { readText } from '../../../base/input/read-file.ts';
import { sanitize } from '../../../base/text.ts';
import type { ServerSource } from '../../implementation.ts';
import type { Engine } from '../engine/engine.ts';
import { followProgress } from '../engine/engine-progress.ts';
import { packTar } from '../engine/tar.ts';
import { buildContext } from './build-context.ts';
import { buildFlags, buildParameters } from './build-settings.ts';
import { keepBuild, newBuildTag } from './build-tags.ts';
import { findBuildKit, needsBuildKit, runBuildKit } from './buildkit.ts';
import { RegistryCredentials } from './registry-credentials.ts';

type BuildSource = Extract<ServerSource, { readonly kind: 'build' }>;

/**
 * Resolves to a name that no other build replaces. The engine caches unchanged steps. Rejects with
 * an `InputError` if the build fails.
 */
export async function buildImage(
  engine: Engine,
  source: BuildSource,
  platform?: string,
  variables: NodeJS.ProcessEnv = process.env,
): Promise<string> {
  const name = newBuildTag(JSON.stringify([source, platform]));
  await runBuild(engine, name, source, platform, variables);
  return await keepBuild(engine, name);
}

async function runBuild(
  engine: Engine,
  name: string,
  source: BuildSource,
  platform: string | undefined,
  variables: NodeJS.ProcessEnv,
): Promise<void> {
  const { dockerfile, context = dirname(dockerfile), args = {}, target } = source;
  const settings = {
    ...(target === undefined ? {} : { target }),
    ...(platform === undefined ? {} : { platform }),
  };
  const credentials = new RegistryCredentials(variables);
  let missing: string | null = null;
  try {
    const { entries, file } = buildContext(context, dockerfile);
    // Podman's own builder understands the syntax.
    const buildKit = engine.isPodman ? null : await findBuildKit(variables);
    if (buildKit !== null && 'words' in buildKit) {
      const flags = [
        ...Object.entries({ tag: name, file, ...settings }).map(([key, one]) => `--${key}=${one}`),
        ...Object.entries(args).map(([key, value]) => `--build-arg=${key}=${value}`),
        ...buildFlags(source.settings),
      ];
      await runBuildKit(engine, [...buildKit.words, ...flags], packTar(entries), variables);
      return;
    }
    if (buildKit !== null && needsBuildKit(readText(dockerfile, LIMITS.settings))) {
      missing = buildKit.reason;
    }
    const options = {
      t: name,
      dockerfile: file,
      buildargs: { ...args },
      forcerm: true,
      ...buildParameters(engine, source.settings),
      registryconfig: (await credentials.all()) as Docker.RegistryConfig,
      ...settings,
    };
    await followProgress(await engine.docker.buildImage(packTar(entries), options));
  } catch (error) {
    // No cause: a registry may quote the credentials that it refuses.
    const reason = sanitize(credentials.explain(messageOf(error).trim()));
    throw new InputError({
      message: `${dockerfile} cannot be built: ${reason}`,
      hint:
        missing === null
          ? `docker build -f ${dockerfile} ${context} shows the full output`
          : `it uses BuildKit syntax, and ${missing}: install the docker command with buildx, or build the image yourself and name it with image:`,
    });
  }
}

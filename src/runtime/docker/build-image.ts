// Builds a Dockerfile: with BuildKit, as Compose does, or else with the builder of the engine's API.

import { dirname } from 'node:path';
import type Docker from 'dockerode';
import { InputError, messageOf } from '../../base/errors.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import { shortHash } from '../../base/short-hash.ts';
import { sanitize } from '../../base/text.ts';
import type { ServerSource } from '../implementation.ts';
import { buildContext } from './build-context.ts';
import { findBuildKit, needsBuildKit, runBuildKit } from './buildkit.ts';
import type { Engine } from './engine.ts';
import { followProgress } from './engine-progress.ts';
import { RegistryCredentials } from './registry-credentials.ts';
import { packTar } from './tar.ts';

type BuildSource = Extract<ServerSource, { readonly kind: 'build' }>;

/**
 * Resolves to the image's name; the engine caches what has not changed. Rejects with an
 * `InputError`.
 */
export async function buildImage(
  engine: Engine,
  { kind: _, ...source }: BuildSource,
  platform?: string,
  variables: NodeJS.ProcessEnv = process.env,
): Promise<string> {
  const { dockerfile, context = dirname(dockerfile), args = {}, target } = source;
  const name = `ordeal-own:${shortHash(JSON.stringify({ ...source, platform }))}`;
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
      ];
      await runBuildKit(engine, [...buildKit.words, ...flags], packTar(entries), variables);
      return name;
    }
    if (buildKit !== null && needsBuildKit(readText(dockerfile, LIMITS.settings))) {
      missing = buildKit.reason;
    }
    const options = {
      t: name,
      dockerfile: file,
      buildargs: { ...args },
      forcerm: true,
      registryconfig: (await credentials.all()) as Docker.RegistryConfig,
      ...settings,
    };
    await followProgress(await engine.docker.buildImage(packTar(entries), options));
    return name;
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

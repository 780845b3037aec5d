// Images of systems that are not Ordeal's: taken as they are, pulled or built by the engine.

import { posix } from 'node:path';
import type Docker from 'dockerode';
import { assert, CapabilityError, InputError, messageOf } from '../../../base/errors.ts';
import { type ImageSource, imageSource } from '../../image-source.ts';
import type { ServerNode, ServerProcess } from '../../implementation.ts';
import type { Engine } from '../engine/engine.ts';
import { platformOf } from '../engine/platform.ts';
import { describeBaseImage, ensureBaseImage } from './base-image.ts';
import { buildImage } from './build-image.ts';
import { ensureDebianImage } from './debian-image.ts';
import { findImage, findImageFor } from './find-image.ts';
import { type ImageHealth, imageHealthOf } from './image-health.ts';
import { pullImage } from './pull-image.ts';
import { registryOf } from './registry-credentials.ts';

/** What the engine says of an image. */
export interface ServerImage {
  readonly id: string;
  /** As the user wrote it, or what was made of it. */
  readonly name: string;
  readonly bytes: number;
  /** The platform with which its containers are created; absent: the engine chooses. */
  readonly platform?: string;
  /** Where the image says that it keeps data. */
  readonly volumes: readonly string[];
  readonly workingDir?: string | undefined;
  /** Its environment variables, as `NAME=value`. */
  readonly env?: readonly string[];
  /** Whom it runs as: a number or a name; empty for root. */
  readonly user: string;
  /** What it is to start; absent: its own entry point. */
  readonly program?: string;
  /** For a `nodeProgram`: the file of this machine that the image's Node.js runs. */
  readonly mainModule?: string;
  readonly health: ImageHealth;
}

/** What the types of the engine's interface lack. */
interface ImageConfig {
  readonly Volumes?: Readonly<Record<string, unknown>> | null;
  readonly User?: string;
}

interface FoundImage {
  readonly name: string;
  readonly found: Docker.ImageInspectInfo;
  readonly platform?: string | undefined;
}

type Progress = (text: string) => void;

/** The images of a run's servers, each found once. */
export class ServerImages {
  readonly #engine: Engine;
  readonly #progress: Progress;
  readonly #images = new Map<string, Promise<ServerImage>>();

  constructor(engine: Engine, progress: Progress) {
    this.#engine = engine;
    this.#progress = progress;
  }

  /** Finds, pulls or builds what the processes of a node need. */
  async prepare({ processes }: ServerNode): Promise<void> {
    await Promise.all(processes.map((process) => this.of(process)));
  }

  /** Rejects with an `InputError` where there is no such image and none can be had. */
  of(process: ServerProcess): Promise<ServerImage> {
    const { name, container } = process;
    const source = imageSource(process);
    if (source === undefined) {
      return Promise.reject(
        new CapabilityError({
          message: `process ${name} is a local command, which cannot run in a container`,
          hint: "use --runtime process, or add an image: run: [image('…'), command('…')]",
        }),
      );
    }
    const key = JSON.stringify([source, container?.platform]);
    const image = this.#images.get(key) ?? this.#ensure(source, process);
    this.#images.set(key, image);
    return image;
  }

  async #ensure(source: ImageSource, process: ServerProcess): Promise<ServerImage> {
    const { name, found, platform } = await this.#find(source, process);
    const { Volumes: volumes, User: user } = found.Config as ImageConfig;
    return {
      id: found.Id,
      name,
      bytes: found.Size,
      ...(platform === undefined ? {} : { platform }),
      volumes: Object.keys(volumes ?? {}).map((path) => posix.resolve('/', path)),
      workingDir: found.Config.WorkingDir,
      env: found.Config.Env ?? [],
      user: user ?? '',
      health: imageHealthOf(found.Config),
      ...(source.kind === 'image' && source.program ? { program: source.program } : {}),
      ...(source.kind === 'node' ? { mainModule: source.file } : {}),
    };
  }

  async #find(source: ImageSource, process: ServerProcess): Promise<FoundImage> {
    const platform = platformOf(process);
    switch (source.kind) {
      case 'build':
        this.#progress(`building ${source.dockerfile}`);
        return {
          ...(await this.#made(await buildImage(this.#engine, source, platform))),
          platform,
        };
      case 'node': {
        const base = describeBaseImage(this.#engine);
        const id = await ensureBaseImage(this.#engine, base, this.#progress);
        return { ...(await this.#made(id)), name: base.tag };
      }
      case 'debian': {
        const build = { engine: this.#engine, source, progress: this.#progress };
        return this.#made(await ensureDebianImage(build));
      }
      case 'image':
        return this.#findOrPull(source.name, process);
    }
  }

  async #findOrPull(name: string, process: ServerProcess): Promise<FoundImage> {
    const platform = platformOf(process);
    const found = await findImageFor(this.#engine, name, platform);
    try {
      if (found === null && process.container?.isNeverPulled) {
        throw new InputError({
          message: `the image ${name}${platform ? ` for ${platform}` : ''} does not exist locally, and its pull_policy is never`,
          hint: 'build or load the image first, or remove pull_policy',
        });
      }
      return { name, found: found ?? (await this.#pull(name, platform)), platform };
    } catch (error) {
      // The shell's default applies to every project, also to images that exist only locally.
      const isDefault = platform !== process.container?.platform;
      const local = isDefault ? await findImage(this.#engine, name) : null;
      if (local === null) throw error;
      this.#progress(
        `${messageOf(error)}; ignoring DOCKER_DEFAULT_PLATFORM, and using the local image for ${local.Architecture}`,
      );
      return { name, found: local };
    }
  }

  async #made(name: string) {
    const found = await findImage(this.#engine, name);
    assert(found !== null, 'what the engine made is there');
    return { name, found };
  }

  async #pull(name: string, platform: string | undefined) {
    const wanted = platform === undefined ? name : `${name} for ${platform}`;
    this.#progress(`pulling the image ${wanted} (once)`);
    try {
      await pullImage(this.#engine, name, platform);
      const pulled =
        (await findImageFor(this.#engine, name, platform)) ?? (await findImage(this.#engine, name));
      if (pulled !== null) return pulled;
      throw new Error('the engine has no image with that name');
    } catch (cause) {
      const reason = messageOf(cause);
      throw new InputError({
        message: `the image ${wanted} does not exist locally and cannot be pulled: ${reason}`,
        hint: /unauthorized|denied|credential/i.test(reason)
          ? `check its name; a private image needs docker login ${registryOf(name)}`
          : 'list local images with docker images, or build one with docker build -t',
        cause,
      });
    }
  }
}

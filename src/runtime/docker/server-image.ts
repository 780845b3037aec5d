// Images of systems that are not Ordeal's: taken as they are, pulled or built by the engine.

import { dirname, relative } from 'node:path';
import { assert, CapabilityError, InputError, messageOf } from '../../base/errors.ts';
import type { ServerNode, ServerProcess, ServerSource } from '../implementation.ts';
import { shortHash } from '../short-hash.ts';
import { buildContext } from './build-context.ts';
import { buildDebianImage, debianImageName } from './debian-image.ts';
import { call, type Engine } from './engine.ts';
import { findImage } from './find-image.ts';
import { packTar } from './tar.ts';

/** What the engine says of an image. */
export interface ServerImage {
  readonly id: string;
  /** As the user wrote it, or what was made of it. */
  readonly name: string;
  readonly bytes: number;
  /** Where the image says that it keeps data. */
  readonly volumes: readonly string[];
  /** Whom it runs as: a number or a name; empty for root. */
  readonly user: string;
  /** What it is to start; absent: its own entry point. */
  readonly program?: string;
  /** A command that ends with code 0 while it is well; empty where the image names none. */
  readonly healthcheck: readonly string[];
}

type BuildSource = Extract<ServerSource, { readonly kind: 'build' }>;
type ImageSource = Exclude<ServerSource, { readonly kind: 'command' }>;

function isImage(source: ServerSource): source is ImageSource {
  return source.kind !== 'command';
}

/** A line of what the engine says while it works. */
interface Said {
  readonly error?: string;
}

/** What the types of the engine's interface lack. */
interface ImageConfig {
  readonly Volumes?: Readonly<Record<string, unknown>> | null;
  readonly User?: string;
  readonly Healthcheck?: { readonly Test?: readonly string[] } | null;
}

/** `["CMD-SHELL", "pg_isready"]` as it is run. */
function commandOf([kind, ...words]: readonly string[]): readonly string[] {
  if (kind === 'CMD') return words;
  return kind === 'CMD-SHELL' ? ['/bin/sh', '-c', words.join(' ')] : [];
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
  of({ name, sources }: ServerProcess): Promise<ServerImage> {
    const source = sources.find(isImage);
    if (source === undefined) {
      return Promise.reject(
        new CapabilityError({
          message: `process ${name} is a command of this machine, which containers do not have`,
          hint: "use --runtime process, or give it an image too: run: [image('…'), command('…')]",
        }),
      );
    }
    const key = JSON.stringify(source);
    const image = this.#images.get(key) ?? this.#ensure(source);
    this.#images.set(key, image);
    return image;
  }

  async #ensure(source: ImageSource): Promise<ServerImage> {
    const { name, found } = await this.#find(source);
    const { Volumes: volumes, User: user, Healthcheck: health } = found.Config as ImageConfig;
    return {
      id: found.Id,
      name,
      bytes: found.Size,
      volumes: Object.keys(volumes ?? {}),
      user: user ?? '',
      healthcheck: commandOf(health?.Test ?? []),
      ...(source.kind === 'image' && source.program ? { program: source.program } : {}),
    };
  }

  async #find(source: ImageSource) {
    switch (source.kind) {
      case 'build':
        return this.#made(await this.#build(source));
      case 'debian': {
        const name = debianImageName(source);
        const found = await findImage(this.#engine, name);
        if (found !== null) return { name, found };
        await buildDebianImage(this.#engine, source, this.#progress, (answer) =>
          this.#follow(answer),
        );
        return this.#made(name);
      }
      case 'image': {
        const { name } = source;
        return { name, found: (await findImage(this.#engine, name)) ?? (await this.#pull(name)) };
      }
    }
  }

  async #made(name: string) {
    const found = await findImage(this.#engine, name);
    assert(found !== null, 'what the engine made is there');
    return { name, found };
  }

  async #pull(name: string) {
    this.#progress(`pulling the image ${name} (once)`);
    try {
      await this.#follow(await this.#engine.docker.pull(name));
      const pulled = await findImage(this.#engine, name);
      if (pulled !== null) return pulled;
      throw new Error('the engine has none of that name');
    } catch (cause) {
      throw new InputError({
        message: `there is no image ${name}, and it cannot be pulled: ${messageOf(cause)}`,
        hint: 'docker images lists those that are there; docker build -t makes one',
        cause,
      });
    }
  }

  /** The engine keeps what has not changed: a second build is over at once. */
  async #build({ kind: _, ...source }: BuildSource): Promise<string> {
    const { dockerfile, context = dirname(dockerfile), args = {}, target } = source;
    const name = `ordeal-own:${shortHash(JSON.stringify(source))}`;
    this.#progress(`building ${dockerfile}`);
    const file = relative(context, dockerfile);
    const options = {
      t: name,
      dockerfile: file,
      buildargs: { ...args },
      forcerm: true,
      ...(target === undefined ? {} : { target }),
    };
    try {
      const files = packTar(await buildContext(context, file));
      await this.#follow(await this.#engine.docker.buildImage(files, options));
    } catch (cause) {
      throw new InputError({
        message: `${dockerfile} cannot be built: ${messageOf(cause)}`,
        hint: `docker build -f ${dockerfile} ${context} shows all that it says`,
        cause,
      });
    }
    return name;
  }

  /** Until the engine is done; rejects with what it complains of. */
  async #follow(stream: NodeJS.ReadableStream): Promise<void> {
    const { docker } = this.#engine;
    const done = new Promise<void>((resolve, reject) => {
      docker.modem.followProgress(stream, (error: Error | null, said: readonly Said[] = []) => {
        // What goes wrong on the way is a line of the answer, and no error of the request.
        const wrong = said.find((line) => line.error !== undefined)?.error;
        if (error === null && wrong === undefined) resolve();
        else reject(error ?? new Error(wrong));
      });
    });
    await call('waiting for the engine', done, IMAGE_DEADLINE_MS);
  }
}

/** A large image over a slow line. */
const IMAGE_DEADLINE_MS = 30 * 60_000;

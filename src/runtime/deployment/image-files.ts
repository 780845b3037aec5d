// The contract through which the simulator gets the files of an image, without knowing Docker.

import type { ServerProcess, ServerSource } from '../implementation.ts';

export interface ImageConfig {
  readonly env: Readonly<Record<string, string>>;
  readonly workingDir: string;
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  readonly volumes: readonly string[];
  readonly user: string | undefined;
  readonly stopSignal?: string | undefined;
}

export interface ImageRequest {
  readonly source: Extract<ServerSource, { readonly kind: 'build' | 'image' }>;
  readonly server: ServerProcess;
  /** The images that must already exist, so that they are not pulled. */
  readonly required: readonly string[];
  /** Whether an image with this configuration is worth extracting. */
  accepts(config: ImageConfig): boolean;
  progress(text: string): void;
}

export interface ExtractedImage {
  /** Hexadecimal. */
  readonly id: string;
  /** The directory of this machine that holds the image's `/`. */
  readonly root: string;
  readonly config: ImageConfig;
}

export type ImageOutcome =
  | ExtractedImage
  /** `obstacle` is a clause, such as `Docker is not available`. */
  | { readonly obstacle: string; readonly isAccepted?: boolean };

export type OpenImage = (request: ImageRequest) => Promise<ImageOutcome>;

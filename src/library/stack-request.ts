// The argument of `start()`.

import type { ClusterDefinition, ComposeDefinition } from '../config/definition.ts';
import type { StackSettings } from '../stack/types.ts';
import type { RunRequest } from './run-request.ts';

/** What to start: a Compose project or a system. */
export type StackRequest = ComposeStackRequest | SystemStackRequest;

/** Starts a Compose project. By default, faults can target every long-running service. */
export interface ComposeStackRequest
  extends StackSettings,
    Pick<ComposeDefinition, 'services' | 'without'>,
    Pick<ClusterDefinition, 'clock' | 'disks' | 'recoverWithin' | 'startWithin'> {
  /** A path relative to the working directory, a file URL, or a list of files to merge. */
  readonly compose:
    | string
    | { readonly href: string }
    | readonly (string | { readonly href: string })[];
}

/** Starts a system, with the same settings as `run()`. */
export interface SystemStackRequest
  extends StackSettings,
    Pick<RunRequest, 'system' | 'config' | 'nodes' | 'options' | 'image' | 'binary' | 'zones'> {}

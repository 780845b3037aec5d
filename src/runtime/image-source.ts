// Selects the source from which a server process runs in a container.

import type { ServerProcess, ServerSource } from './implementation.ts';

export type ImageSource = Exclude<ServerSource, { readonly kind: 'command' }>;

/** Undefined if the process has only a local command. */
export function imageSource({ sources }: ServerProcess): ImageSource | undefined {
  return sources.find((source): source is ImageSource => source.kind !== 'command');
}

// Gives copied files the owners that a service would see through a bind mount of the same engine.

import type { TarEntry } from '../engine/tar.ts';
import { type Identity, ROOT } from '../images/image-user.ts';

/** How an engine presents this machine's files to a container. */
export type FileSharing =
  /** A Linux engine that runs as root shows owners and modes unchanged. */
  | { readonly kind: 'direct' }
  /** A rootless engine shows the user's files as root's. */
  | { readonly kind: 'rootless' }
  /** An engine in a virtual machine lets the service's user write, whatever the owner is. */
  | { readonly kind: 'virtual'; readonly userOf: (path: string) => Identity };

export function withOwners(
  entries: readonly TarEntry[],
  sharing: FileSharing,
): readonly TarEntry[] {
  if (sharing.kind === 'direct') return entries;
  return entries.map((entry) => {
    if (entry.attributes === undefined) return entry;
    const owner = sharing.kind === 'rootless' ? ROOT : sharing.userOf(entry.path);
    const owned = { ...entry, attributes: { ...entry.attributes, ...owner } };
    // Files keep their modes: servers ignore or refuse configuration that anybody may write.
    const isOpened = sharing.kind === 'virtual' && owned.kind === 'directory';
    return isOpened ? { ...owned, mode: owned.mode | 0o777 } : owned;
  });
}

// Remedies for servers that exit at their start because of the way in which Ordeal runs them.

import { SUBNET_REMEDY } from './host/subnet-range.ts';
import { plugAndPlayHint } from './node-package.ts';

const NO_PRIVATE_ADDRESS = /\bno private IP(?:v4)? address/i;

/** Only a failure shows that an add-on is needed: many, such as fsevents, are never loaded. */
const FOREIGN_ADD_ON: readonly RegExp[] = [
  // The loaders of glibc and musl. glibc reports a file for another processor as missing.
  /\.node: (invalid ELF header|cannot open shared object file|Exec format error)/,
  // npm installs only this machine's variant of an optional dependency.
  /Cannot find (module|package) '?(@[\w.-]+\/)?([\w.-]+-)?linux(musl)?-(x64|arm64)/,
  /Cannot find module '\S*linux\S*\.node'/,
  // napi-rs, node-gyp-build, sharp and Prisma.
  /(Cannot find|Failed to load) native binding/,
  /No native build was found for platform=linux/,
  /module using the linux\S+ runtime|binaries cannot be used on the 'linux/,
  /could not locate the Query Engine for runtime/,
];
const ADD_ON_REMEDY =
  'a native add-on seems to be installed for another platform, such as macOS: use a Dockerfile that runs npm ci, and neither mount nor copy your node_modules (docs/reference/engines.md#native-add-ons)';

/** A program may be creating a relative path in its working directory. */
const UNWRITABLE = /\b(mkdir|open) '?[\w.][^\s:]*: permission denied|Permission denied: '[\w.]/;
const UNWRITABLE_REMEDY =
  "the node's user may not use that path: check the file's permissions, or if the node creates it, give it a data directory, which is a volume in a Compose file, and data('NAME') in TypeScript";

/** `failure` includes the server's last log line. */
export function startHint(failure: string, directory: string): string | undefined {
  if (FOREIGN_ADD_ON.some((pattern) => pattern.test(failure))) return ADD_ON_REMEDY;
  if (UNWRITABLE.test(failure)) return UNWRITABLE_REMEDY;
  if (!NO_PRIVATE_ADDRESS.test(failure)) return plugAndPlayHint(failure, directory);
  return `the default network, 198.18.0.0/15, is not a private (RFC 1918) range: ${SUBNET_REMEDY}, set the server's bind address, or give a Compose service a private ipv4_address (docs/reference/clusters.md#addresses)`;
}

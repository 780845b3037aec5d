// Classifies the files that a process has mapped, by their names.

import { basename } from 'node:path';
import { anyOf } from './selection.ts';

const LIBRARIES = anyOf`c c\.musl m mvec dl rt pthread util resolv anl nsl nss\w* gcompat
  stdc\+\+ c\+\+(?:abi)? gcc_s atomic gomp unwind std boost_\w+ absl_\w+ [atl]san ubsan faketime\w*
  ssl crypto? gnutls nettle hogweed gmp tasn1 p11 gcrypt gpg sodium mbed\w+ sasl2 ldap lber pam
  gssapi\w* krb5\w* k5crypto com_err keyutils z zstd lz4 lzma lzf bz2 snappy brotli\w+ xxhash
  jemalloc tcmalloc\w* mimalloc numa systemd selinux seccomp cap audit uuid ffi aio uring uv ev
  event\w* icu\w+ iconv idn2 unistring pcre2? re2 readline tinfo curl nghttp2 ssh2 psl cares
  xml2 yaml protobuf grpc[\w+]* gpr fmt spdlog glog gflags`;
const SYSTEM_LIBRARY = new RegExp(String.raw`^(?:ld|lib${LIBRARIES})(?:-.*)?\.so(?:\.|$)`);

const RUNTIMES: readonly (readonly [string, RegExp])[] = [
  ['JVM', /^(?:java$|libjvm\.so)/],
  ['BEAM', /^beam(?:\.\w+)*$/],
  ['Node.js', /^(?:node(?:js)?$|libnode\.so)/],
  ['Deno', /^deno$/],
  ['Bun', /^bun$/],
  ['Python', /^(?:lib)?(?:python|pypy)[\d.]*(?:[dmt]|-c)?(?:$|\.so)/],
  ['.NET', /^(?:dotnet$|mono(?:-sgen)?$|libcoreclr\.so)/],
  ['Ruby', /^(?:lib)?ruby[-\d.]*(?:$|\.so)/],
  ['PHP', /^php(?:-fpm)?[\d.]*$/],
  ['Perl', /^perl[\d.]*$/],
];

/** Whether this is a general-purpose library, whose functions are not worth delaying. */
export function isSystemLibrary(path: string): boolean {
  return SYSTEM_LIBRARY.test(fileNameOf(path));
}

/** Names the interpreter or virtual machine, whose native symbols are not the server's functions. */
export function managedRuntimeOf(mappedPaths: Iterable<string>): string | null {
  const names = [...mappedPaths].map(fileNameOf);
  return RUNTIMES.find(([, pattern]) => names.some((name) => pattern.test(name)))?.[0] ?? null;
}

function fileNameOf(path: string): string {
  return basename(path).replace(/ \(deleted\)$/, '');
}

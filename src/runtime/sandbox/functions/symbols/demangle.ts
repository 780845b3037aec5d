// Turns a C, C++ or Rust symbol into a qualified name without parameters or type arguments.

import { Cursor } from './cursor.ts';
import { cppName } from './demangle-cpp.ts';
import { legacyRustName, rustPath } from './demangle-rust.ts';

/** A name that cannot be demangled loses only its clone suffix and version. */
export function demangle(symbol: string): string {
  const cursor = new Cursor(symbol, 2);
  let name = '';
  if (symbol.startsWith('_R')) name = rustPath(cursor);
  if (symbol.startsWith('_Z')) {
    const parts = cppName(cursor);
    const isRust = /^h[\da-f]{16}$/.test(parts.at(-1) ?? '');
    name = isRust ? legacyRustName(parts.slice(0, -1)) : parts.join('::');
  }
  if (name !== '' && !cursor.hasFailed) return name;
  return symbol.replace(/(?:@|\.(?:isra|part|constprop|lto_priv|llvm|localalias|\d+)\b).*/, '');
}

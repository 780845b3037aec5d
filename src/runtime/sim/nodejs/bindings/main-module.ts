// Loads a program's main module, after the modules that NODE_OPTIONS requires.

import { supportAntithesisSdk } from './antithesis-sdk.ts';
import { load } from './internals.ts';
import type { Kernel } from './kernel.ts';
import type { Program } from './run-program.ts';

const REQUIRE = /(?<=^|\s)(?:-r|--require)(?:=|\s+)(?:"([^"]*)"|(\S+))/g;

export function createMainModule(kernel: Kernel): Program {
  const main = (): void => {
    const options = process.env['NODE_OPTIONS'] ?? '';
    if (options.includes('--enable-source-maps')) process.setSourceMapsEnabled(true);
    const Module = load('module');
    supportAntithesisSdk();
    Module._preloadModules([...options.matchAll(REQUIRE)].map((match) => match[1] ?? match[2]));
    Module.runMain(process.argv[1]);
  };
  return { kernel, main };
}

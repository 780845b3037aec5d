// Loads a program's main module, after the modules that NODE_OPTIONS requires and imports.

import { flagValues, parseNodeOptions } from '../node-flags.ts';
import { supportAntithesisSdk } from './antithesis-sdk.ts';
import { load } from './internals.ts';
import type { Kernel } from './kernel.ts';
import type { Program } from './run-program.ts';
import { supportTsx } from './tsx.ts';

export function createMainModule(kernel: Kernel): Program {
  const main = (): void => {
    const flags = parseNodeOptions(process.env['NODE_OPTIONS']);
    if (flags.includes('--enable-source-maps')) process.setSourceMapsEnabled(true);
    // A simulated program cannot observe a collection.
    if (flags.includes('--expose-gc')) Object.assign(globalThis, { gc: () => undefined });
    for (const title of flagValues(flags, '--title')) process.title = title;
    const Module = load('module');
    supportAntithesisSdk();
    supportTsx(kernel);
    Module._preloadModules(flagValues(flags, '--require'));
    // As a flag of the thread, `--import` would run its module before the fence exists.
    const imports: string[] = load('internal/options').getOptionValue('--import');
    imports.push(...flagValues(flags, '--import'));
    Module.runMain(process.argv[1]);
  };
  return { kernel, main };
}

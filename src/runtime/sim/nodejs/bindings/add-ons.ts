// Loads the native add-ons that only compute, and refuses the others before any of their code runs.

import { importedSymbols } from './add-ons/imported-symbols.ts';
import { AddOnJobs, ReadOnlyExport } from './add-ons/jobs.ts';
import { costBySize, knownPackage } from './add-ons/known-packages.ts';
import { findImpurity } from './add-ons/purity.ts';
import { createAddOnRefuser } from './add-ons/refusals.ts';
import type { KernelParts } from './create-kernel.ts';
import { wrap } from './determinism/patching.ts';
import { load } from './internals.ts';
import type { Kernel } from './kernel.ts';
import { packageOf } from './requester.ts';

export function installAddOns(kernel: Kernel, { channel, loop }: KernelParts): void {
  const refuse = createAddOnRefuser(kernel);
  let jobs: AddOnJobs | undefined;
  wrap(process, 'dlopen', (call, [module, file, ...flags]) => {
    const path: string = load('path').resolve(file);
    const known = knownPackage(packageOf(path));
    const fs = load('fs');
    const symbols = fs.existsSync(path) ? importedSymbols(fs.readFileSync(path)) : null;
    const impurity = known?.isPure && symbols !== null ? null : findImpurity(symbols);
    if (impurity !== null) throw refuse(path, impurity);
    call([module, path, ...flags]);
    if (!known?.seed && !symbols?.includes('napi_queue_async_work')) return;
    loop.real.enable();
    jobs ??= new AddOnJobs(kernel, channel);
    // Node-API defines read-only properties by default.
    if (module.exports?.constructor === Object) module.exports = writableCopy(module.exports);
    try {
      jobs.intercept(module, 'exports', known?.costNs ?? costBySize);
    } catch (error) {
      if (!(error instanceof ReadOnlyExport)) throw error;
      throw refuse(path, `may start jobs in its read-only method ${error.message}`);
    }
    known?.seed?.(module.exports);
  });
}

function writableCopy(exports: object): object {
  const properties = Object.getOwnPropertyDescriptors(exports);
  for (const property of Object.values(properties)) {
    if ('value' in property) Object.assign(property, { writable: true, configurable: true });
  }
  return Object.defineProperties({}, properties);
}

// Finds the package or the file of the program that called a refused feature.

import { load } from './internals.ts';

const FRAMES_MAX = 100;
const PACKAGE = /^.*[/\\]node_modules[/\\]((?:@[^/\\]+[/\\])?[^/\\]+)/;
/** They load add-ons for other packages. */
const LOADERS = /^(node-gyp-build.*|bindings|require-in-the-middle|pirates|tsx)$/;

export function packageOf(path: string): string | undefined {
  return PACKAGE.exec(path)?.[1];
}

/** Such as `the package got` or `server.js`. Undefined if only Node.js is on the stack. */
export function findRequester(): string | undefined {
  const [simulator, ...callers] = filesOnStack();
  const file = callers.find(
    (each) =>
      each !== simulator && !each.startsWith('node:') && !LOADERS.test(packageOf(each) ?? ''),
  );
  if (file === undefined) return undefined;
  const name = packageOf(file);
  return name === undefined ? load('path').basename(file) : `the package ${name}`;
}

/** Whether a package made the current call in one of its functions, after its import had ended. */
export function isLateCallOfPackage(): boolean {
  const [simulator, ...callers] = filesOnStack();
  const files = callers.filter(
    (each) => each !== simulator && !LOADERS.test(packageOf(each) ?? ''),
  );
  const first = files.findIndex((each) => !each.startsWith('node:'));
  if (packageOf(files[first] ?? '') === undefined) return false;
  const caller = files.slice(first).find((each) => packageOf(each) === undefined);
  return !caller?.startsWith('node:internal/modules/');
}

/** Does not call the program's `Error.prepareStackTrace`. */
function filesOnStack(): string[] {
  const { stackTraceLimit } = Error;
  Reflect.set(Error, 'stackTraceLimit', FRAMES_MAX);
  const holder: { stack?: NodeJS.CallSite[] } = {};
  load('internal/errors').overrideStackTrace.set(holder, (_: unknown, sites: unknown) => sites);
  Error.captureStackTrace(holder);
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
  return Array.isArray(holder.stack)
    ? holder.stack.flatMap((site) => site.getFileName() || [])
    : [];
}

// The default actions of signals in a Node.js process.

const HARMLESS: ReadonlySet<string> = new Set([
  'SIGCHLD',
  'SIGCONT',
  'SIGPIPE',
  'SIGURG',
  'SIGUSR1',
  'SIGWINCH',
  'SIGXFSZ',
]);

export function isFatalSignal(name: string, hasListener: boolean): boolean {
  return name === 'SIGKILL' || !(hasListener || HARMLESS.has(name));
}

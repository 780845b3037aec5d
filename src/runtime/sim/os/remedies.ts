// What a user can do about each refused feature.

const OTHER_RUNTIME = 'use --runtime process or docker';
const EMBEDDED = 'writes its files in native code, which the simulated disk cannot intercept';

/** The first pattern that matches `Refusal.what` applies. */
const ALTERNATIVES: readonly (readonly [what: RegExp, alternative: string])[] = [
  [
    /^sqlite\.|^the native add-on \S*sqlite/,
    `SQLite ${EMBEDDED}: configure PostgreSQL for the test`,
  ],
  [
    /^the native add-on \S*(level|rocksdb|lmdb)/,
    `this database ${EMBEDDED}: configure a store in JavaScript, Redis or PostgreSQL for the test`,
  ],
  [
    /^the native add-on /,
    'if the program needs it, select a JavaScript or WebAssembly version of the package',
  ],
  [/^TLS$/, 'turn off TLS for the test, for example with an http:// URL or sslmode=disable'],
  [/^cluster\./, 'start one process for each service, without the cluster module'],
  [/^worker_threads\./, 'configure the program to do this work on its main thread'],
  [/^child_process\./, 'run the other program as a service of its own'],
  [/^UDP/, 'turn off the feature that sends datagrams, such as StatsD metrics'],
  [/^a Unix socket/, 'configure a TCP address'],
  [/^fs\.watch/, 'turn off file watching'],
  [/^the outside /, 'add a service that stands in for it'],
];

export function remedyFor(what: string): string {
  const alternative = ALTERNATIVES.find(([pattern]) => pattern.test(what))?.[1];
  return alternative === undefined
    ? `${OTHER_RUNTIME} if the program needs it`
    : `${alternative}, or ${OTHER_RUNTIME}`;
}

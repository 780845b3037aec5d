// npm's `prepare` and `postpack` scripts.
//
// npm runs `prepare` after `npm ci` in a checkout, for `npm pack`, and when a project installs
// Ordeal from git (where `prepack` never runs). A checkout needs only dist/. A package also needs
// the type declarations, which take several times as long, and ships no source maps. It also
// has a file at each path that the manual of an earlier release had (moved-docs.mjs).
import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { findPackageJSON } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { removeMovedDocs, writeMovedDocs } from './moved-docs.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
process.chdir(root);

// Also before a build, because an interrupted `npm pack` or a linked install runs no `postpack`.
removeMovedDocs(root);
if (process.argv[2] === 'postpack') linkSourceMaps();
else if (isInstallInCheckout()) node(['scripts/build.mjs']);
else {
  // With this command name, the build does not link its files to their source maps.
  node(['scripts/build.mjs'], { npm_command: 'pack' });
  emitTypes();
  writeMovedDocs(root);
}

/** False for `npm pack`, and when the project that npm works on is another one. */
function isInstallInCheckout() {
  const { npm_command: command, npm_config_local_prefix: project } = process.env;
  if (project === undefined || command === 'pack' || command === 'publish') return false;
  return realpathSync(project) === realpathSync(root);
}

function node(words, env = {}) {
  execFileSync(process.execPath, words, {
    env: { ...process.env, ...env },
    stdio: ['ignore', 'inherit', 'inherit'],
  });
}

/** Writes types/ for the library's entry points. Checking is left to `npm run typecheck`. */
function emitTypes() {
  const { library } = JSON.parse(readFileSync('scripts/entries.json', 'utf8'));
  const project = 'node_modules/.cache/ordeal/tsconfig.types.json';
  const files = Object.values(library).map((source) => join(root, source));
  mkdirSync(dirname(project), { recursive: true });
  writeFileSync(project, JSON.stringify({ extends: join(root, 'tsconfig.types.json'), files }));
  rmSync('types', { recursive: true, force: true });
  const tsc = join(dirname(findPackageJSON('typescript', import.meta.url)), 'bin/tsc');
  node([tsc, '--project', project, '--noCheck']);
}

/** Restores the links to source maps in the checkout's dist/, which the packed build left out. */
function linkSourceMaps() {
  for (const map of readdirSync('dist').filter((name) => name.endsWith('.map'))) {
    const line = `//# sourceMappingURL=${map}\n`;
    const path = join('dist', map.slice(0, -'.map'.length));
    if (!readFileSync(path, 'utf8').endsWith(line)) appendFileSync(path, line);
  }
}

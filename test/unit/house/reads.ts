// Files are read through src/base/input, which applies a limit. This lists the exceptions.

import ts from 'typescript-6';
import { describe, expect, it } from 'vitest';
import { parse, parsed, productFolders, sourcesIn } from '../../support/imports.ts';

const READERS =
  /^((readFile|gunzip|unzip|inflate(Raw)?|\w+Decompress)(Sync)?|readv?Sync|openAsBlob|create(ReadStream|Gunzip|Unzip|Inflate(Raw)?))$/;

/** Paths below src/, by the reason why they may read directly. */
const EXCEPTIONS: Readonly<Record<string, readonly string[]>> = {
  'applies a limit': [
    'base/input/',
    'clients/http/send.ts',
    'clients/stubs/stub-main.ts',
    'config/attach/run-command.ts',
    'record/bodies.ts',
    'runtime/observation/assertion-files.ts',
  ],
  streams: [
    'history/file-bytes.ts',
    'history/import/cobra.ts',
    'history/import/decompress.ts',
    'history/import/source.ts',
    'runtime/docker/engine/tar.ts',
    'runtime/observation/data-files.ts',
    'runtime/process/command-cluster.ts',
    'serve/server.ts',
    'serve/tail.ts',
  ],
  "reads Ordeal's own package": [
    'base/package-root.ts',
    'base/stack.ts',
    'cli/actions/list.ts',
    'cli/actions/maelstrom.ts',
    'config/stubs/with-stubs.ts',
    'report/stored/write-report.ts',
    'runtime/attach/kubernetes/pod-agent.ts',
    'runtime/docker/images/node-image.ts',
    'runtime/host/compile-c.ts',
  ],
  'reads the tracer that Ordeal has compiled': ['runtime/docker/nodes/server-sidecars.ts'],
  'reads /proc, /sys, /etc, or the markers of a live run': [
    'base/host/group-limits.ts',
    'base/host/owner.ts',
    'base/host/process-usage.ts',
    'runtime/docker/images/host-apt.ts',
    'runtime/docker/engine/shared-files.ts',
    'runtime/process/account.ts',
    'runtime/process/control-group.ts',
    'runtime/process/group-directories.ts',
    'runtime/process/orphans.ts',
    'runtime/process/privilege.ts',
    'runtime/process/stubs.ts',
    'runtime/sandbox/',
    'runtime/sim/watchdog.ts',
  ],
  'performs the reads of the system under test': [
    'node/disk-storage.ts',
    'node/host-main.ts',
    'runtime/disk/',
    'runtime/sim/files/host-content.ts',
    'runtime/sim/nodejs/bindings/',
  ],
};

function readsDirectly(node: ts.Node): boolean {
  if (ts.isImportDeclaration(node) && !node.moduleSpecifier.getText().includes('node:'))
    return false;
  if (ts.isImportSpecifier(node) || ts.isBindingElement(node)) {
    if (READERS.test((node.propertyName ?? node.name).getText())) return true;
  }
  if (ts.isPropertyAccessExpression(node) && READERS.test(node.name.text)) {
    return !node.expression.getText().startsWith('this');
  }
  return ts.forEachChild(node, readsDirectly) ?? false;
}

describe('reading and decompressing files', () => {
  it('goes through the bounded reader, and every exception is needed', () => {
    const allowed = Object.values(EXCEPTIONS).flatMap((paths) =>
      paths.map((path) => `src/${path}`),
    );
    const direct = productFolders.flatMap(sourcesIn).filter((path) => readsDirectly(parsed(path)));
    expect(direct.filter((path) => !allowed.some((start) => path.startsWith(start)))).toEqual([]);
    expect(allowed.filter((start) => !direct.some((path) => path.startsWith(start)))).toEqual([]);
  });

  it.each([
    "import { readFileSync as read } from 'node:fs';",
    'await fs.promises.readFile(path);',
    "const { gunzipSync } = await import('node:zlib');",
  ])('is detected in %s', (text) => {
    expect(readsDirectly(parse('example.ts', text))).toBe(true);
  });
});

// The libraries that the base image needs, from the output of ldd.

import { expect, it } from 'vitest';
import { fileEntries, librariesIn } from '../../../../src/runtime/docker/images/host-files.ts';

it('finds libraries and dynamic linkers whose paths have spaces', () => {
  const output = `/my tools/bin/node:
\tlinux-vdso.so.1 (0x00007ffd)
\tlibnode.so.147 => /my tools (x86)/bin/../lib/libnode.so.147 (0x00007f01)
\t/my tools/ld.so => /lib64/ld-linux-x86-64.so.2 (0x00007f02)
/sbin/tc:
\t/lib64/ld-linux-x86-64.so.2 (0x00007f03)
`;
  expect(librariesIn(output)).toEqual([
    '/my tools (x86)/bin/../lib/libnode.so.147',
    '/my tools/ld.so',
    '/lib64/ld-linux-x86-64.so.2',
  ]);
});

it('names a missing library', () => {
  expect(() => librariesIn('\t/my tools/a.so => not found\n')).toThrow('/my tools/a.so is missing');
});

it('gives each file one name in the image', () => {
  const { dirname, filename } = import.meta;
  const entries = fileEntries([filename, `${dirname}/../docker/./host-files.test.ts`]);
  expect(entries.map(({ path }) => path)).toEqual([filename.slice(1)]);
});

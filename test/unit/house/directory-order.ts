// Imports between top-level directories point down the layers of docs/architecture.md. Types count.

import { describe, expect, it } from 'vitest';
import { importsOf, productFolders, readSource, sourcesIn } from '../../support/imports.ts';

/** Each upward pair has its reason in docs/architecture.md. Move shared code down before adding one. */
const UPWARD = [
  'src/clients -> src/config',
  'src/faults -> nemeses',
  'src/node -> systems',
  'src/registry -> src/clients',
  'src/registry -> src/config',
  'src/registry -> suites',
  'src/system -> src/runtime',
];

/** The first cell of each row of the tables under a heading. */
function firstCells(heading: string): readonly string[] {
  const section = readSource('docs/architecture.md').split(`\n### ${heading}\n`)[1] ?? '';
  return (section.split('\n#')[0] ?? '').match(/^\| `[^|]+/gm) ?? [];
}

const namesIn = (cell: string): string[] => cell.match(/(?<=`)[\w/]+(?=`)/g) ?? [];
const directoryOf = (path: string): string => /^(src\/)?[^/]+/.exec(path)?.[0] ?? path;

const sources = productFolders.flatMap(sourcesIn);
/** From the top down. */
const order = firstCells('Layers').flatMap(namesIn);

describe('the layers in docs/architecture.md', () => {
  it('list each directory once', () => {
    expect(order.toSorted()).toEqual([...new Set(sources.map(directoryOf))].sort());
  });

  it('have only the permitted upward imports', () => {
    const upward = sources.flatMap((path) =>
      importsOf(path)
        .filter(({ isOwn }) => isOwn)
        .map(({ target }) => ({ from: directoryOf(path), to: directoryOf(target), target }))
        .filter(({ from, to }) => order.includes(to) && order.indexOf(to) < order.indexOf(from))
        .map(({ from, to, target }) => ({ pair: `${from} -> ${to}`, path, target })),
    );
    expect(upward.filter(({ pair }) => !UPWARD.includes(pair))).toEqual([]);
    expect([...new Set(upward.map(({ pair }) => pair))].sort()).toEqual(UPWARD);
  });

  it('explain each upward import', () => {
    const explained = firstCells('Upward imports').map((cell) => namesIn(cell).join(' -> '));
    expect(explained.sort()).toEqual(UPWARD);
  });
});

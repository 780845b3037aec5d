// Each system's table of guarantees covers every operation and option, and names only real checks.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkers } from '../../../checkers/index.ts';
import { bundled } from '../../../src/registry/registry.ts';

const rows = (system: string): readonly (readonly string[])[] => {
  const page = readFileSync(`systems/${system}/README.md`, 'utf8');
  const lines = page.slice(page.indexOf('| subject | guarantee | checked by |')).split('\n');
  const table = lines.slice(2, lines.indexOf(''));
  return table.map((line) => line.split('|').slice(1, -1));
};
const named = (cell = ''): readonly string[] =>
  [...cell.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name);

describe.each([...bundled.systems.values()])('the guarantees of $name', (system) => {
  const { name, workloads, options = [], invariants = [] } = system;
  const table = rows(name);
  const operations = workloads.flatMap((workload) =>
    Object.keys(bundled.workloads.get(workload)?.operations ?? {}),
  );

  it('have a row for each operation and each option', () => {
    const told = table.flatMap(([what]) => named(what));
    for (const each of [...operations, ...options.map((option) => option.name)]) {
      expect(told).toContain(each);
    }
  });

  it('name only workloads, checkers and invariants that exist', () => {
    const own = invariants.map((invariant) => invariant.name);
    const known = [...workloads, ...own, ...checkers.map((checker) => checker.name)];
    const told = table.flatMap(([, , by]) => named(by));
    expect(told.filter((each) => !known.includes(each))).toEqual([]);
    expect(table.filter(([, , by = '']) => by.trim() === '')).toEqual([]);
  });

  it('mark only liveness invariants with †', () => {
    const marked = table.flatMap(([, , by = '']) => [...by.matchAll(/`([^`]+)` †/g)]);
    for (const [, duty] of marked) {
      expect(invariants.find((invariant) => invariant.name === duty)?.duty, duty).toBeDefined();
    }
  });
});

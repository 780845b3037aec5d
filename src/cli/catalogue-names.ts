// The lists that `ordeal list` prints, apart from catalogue.ts so that naming them loads no system.

export const catalogueNames = [
  'systems',
  'workloads',
  'nemeses',
  'bugs',
  'findings',
  'checkers',
  'invariants',
] as const;

export type CatalogueName = (typeof catalogueNames)[number];

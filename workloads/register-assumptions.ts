// The values of `ordeal check --assume`.

/** What may be assumed of registers; see RegisterAssumptions. */
export const registerAssumptions = [
  'linearizable-keys',
  'sequential-keys',
  'writes-follow-reads',
] as const;
export type RegisterAssumption = (typeof registerAssumptions)[number];

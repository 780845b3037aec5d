// The part of the clock patch that depends on the processor.

export interface Write {
  /** Bytes from the start of the vDSO, unless a function says otherwise. */
  readonly at: number;
  readonly bytes: Buffer;
}

export interface InstructionSet {
  /** How much of the end of the vDSO the settings and the code take. */
  readonly reservedBytes: number;
  readonly code: Buffer;
  /** For each function of the vDSO, the offset of its replacement in `code`. */
  readonly entries: Readonly<Record<string, number>>;
  /** Redirects the function at `from`. The result is the same once it has been written. */
  redirect(from: number, to: number, vdso: Buffer): Write;
}

export class UnsupportedVdso extends Error {}

export function quadwords(...values: readonly (bigint | number)[]): Buffer {
  return Buffer.from(BigInt64Array.from(values, BigInt).buffer);
}

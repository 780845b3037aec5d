// The types that the readers of function tables and the instruction decoders share.

export type Architecture = 'x86-64' | 'arm64';

/** The message has the reason and the remedy. */
export class UnsupportedProgram extends Error {
  constructor(path: string, reason: string, remedy: string) {
    super(`${path} ${reason}; ${remedy}`);
    this.name = 'UnsupportedProgram';
  }
}

export interface AddressRange {
  /** The virtual address at link time. */
  readonly address: number;
  readonly size: number;
}

export interface FunctionSymbol extends AddressRange {
  readonly name: string;
}

export interface FunctionTable {
  /** The functions that are worth delaying, ordered by address and without overlaps. */
  readonly own: readonly FunctionSymbol[];
  /** Whether a delay before a call of this address can affect other threads. */
  matters(address: number): boolean;
  /** The same for a call through the pointer at this address. */
  mattersThrough(pointer: number): boolean;
}

/** Addresses are virtual addresses at link time. */
export interface Instruction {
  readonly length: number;
  readonly kind: 'call' | 'jump' | 'atomic' | 'load-exclusive' | 'store-exclusive' | 'other';
  /** The destination of a direct call or jump. */
  readonly target?: number;
  /** The address of a memory operand that is relative to the program counter. */
  readonly operand?: number;
}

/** In both methods, `address` is the address of `code[0]`. */
export interface Decoder {
  /** Null if the instruction is unknown or incomplete. */
  decode(code: Buffer, offset: number, address: number): Instruction | null;
  /** The pointer that this entry of the procedure linkage table (PLT) jumps through. */
  pointerOfStub(code: Buffer, address: number): number | undefined;
}

// The layout of a packed micro-operation: three integers, for its name, key and value. The read of
// a list has the complement of its length as its name, and the number of a shared list as its value.

export const MICRO_OP_WIDTH = 3;
export const READ_NAME = 0;
export const WRITE_NAME = 1;
export const APPEND_NAME = 2;
export const MICRO_OP_NAMES: readonly string[] = ['r', 'w', 'append'];

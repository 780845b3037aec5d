// Bytes that the scanners compare with. This file has no imports, so the bundler inlines them.

export const NEWLINE = 0x0a;
export const RETURN = 0x0d;
export const SPACE = 0x20;
export const QUOTE = 0x22;
export const OPEN_PARENTHESIS = 0x28;
export const CLOSE_PARENTHESIS = 0x29;
export const COMMA = 0x2c;
export const DASH = 0x2d;
export const ZERO = 0x30;
export const COLON = 0x3a;
export const LIST_START = 0x5b;
export const LIST_END = 0x5d;
export const LETTER_N = 0x6e;
export const LETTER_R = 0x72;
export const LETTER_W = 0x77;
export const OBJECT_END = 0x7d;

// Bytes that the scanners compare with. This file has no imports, so the bundler inlines them.

export const NEWLINE = 0x0a;
export const RETURN = 0x0d;
export const SPACE = 0x20;
export const QUOTE = 0x22;
export const OPEN_PARENTHESIS = 0x28;
export const CLOSE_PARENTHESIS = 0x29;
export const PLUS = 0x2b;
export const COMMA = 0x2c;
export const DASH = 0x2d;
export const DOT = 0x2e;
export const ZERO = 0x30;
export const NINE = 0x39;
export const COLON = 0x3a;
export const CAPITAL_E = 0x45;
export const LIST_START = 0x5b;
export const BACKSLASH = 0x5c;
export const LIST_END = 0x5d;
export const LETTER_E = 0x65;
export const LETTER_N = 0x6e;
export const LETTER_R = 0x72;
export const LETTER_U = 0x75;
export const LETTER_W = 0x77;
export const OBJECT_START = 0x7b;
export const OBJECT_END = 0x7d;

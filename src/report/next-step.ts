// A suggested command. The browser's code uses this type, so this file has no imports.

export interface NextStep {
  readonly label: string;
  readonly command: string;
}

// What the recognisers of panics return.

export interface PanicReport {
  /** The panic's line, with its source position if the stack trace has one. */
  readonly text: string;
  /** Names the panic in its id, if that differs from `text`. */
  readonly cause?: string | undefined;
  /** The index of its first line in the log. */
  readonly index: number;
  /**
   * - `defect`: no program ends like this on purpose, such as by dereferencing a null pointer.
   * - `exception`: a defect that the language reports as an uncaught exception.
   * - `assertion`: a failed assertion, which may also be how a program checks a system call.
   * - `abort`: the program may have ended on purpose.
   */
  readonly nature: 'defect' | 'exception' | 'assertion' | 'abort';
  /** Other lines that may give the reason. */
  readonly context?: readonly string[];
}

export function natureOf(message: string): PanicReport['nature'] {
  const defect =
    /runtime error: |concurrent map |out of bounds|attempt to \w+ (with overflow|by zero)/;
  if (defect.test(message)) return 'defect';
  return /\bassert|\bcheck failed|is not true$/i.test(message) ? 'assertion' : 'abort';
}

/** Appends a function's name. Unlike a line number, it survives unrelated edits of its file. */
export function withFunction(message: string, name: string | undefined): string | undefined {
  return name && `${message} (in ${name})`;
}

/** Appends the file name and line of a stack frame. */
export function withPosition(message: string, frame = ''): string {
  const [, file, line] = /[\s/("]([\w.-]+\.\w+)(?::|", line )(\d+)/.exec(frame) ?? [];
  return file === undefined ? message : `${message} (${file}:${line})`;
}

// The flags of Node.js that a simulated program may use. They reach its worker in NODE_OPTIONS.

/** The value of these flags may be the next word. */
const WITH_VALUE =
  /^--(require|import|conditions|env-file(-if-exists)?|unhandled-rejections|disable-warning|dns-result-order|title)$/;
const SHORT: Readonly<Record<string, string>> = { '-r': '--require', '-C': '--conditions' };

const FLAGS = {
  /** Applied behind the fence, by bindings/main-module.ts. */
  program: /^--((require|import|title)=.+|enable-source-maps|expose-gc)$/,
  /** Passed to the worker thread. None of them loads code or writes a file. */
  thread:
    /^--((conditions|unhandled-rejections|dns-result-order)=.+|preserve-symlinks|no-addons|(no-)?(experimental-)?(strip-types|transform-types|require-module|detect-module|vm-modules|wasm-modules|import-meta-resolve|websocket|eventsource|network-family-autoselection))$/,
  /** These affect only warnings, memory, TLS or the debugger, or are the default by now. */
  ignored:
    /^--((no|trace)-(warnings|deprecation)|trace-uncaught|disable-warning=.+|max-(old|semi)-space-size(-percentage)?=\d+|optimize-for-size|use-(openssl|bundled|system)-ca|tls-(min|max)-v[\d.]+|inspect(=.+)?|experimental-(modules|json-modules|fetch|top-level-await|specifier-resolution=.+))$/,
} as const;

type FlagKind = keyof typeof FLAGS;

/** Splits off the leading flags, each as `--name` or `--name=value`. */
export function splitFlags(words: readonly string[]): { flags: string[]; rest: string[] } {
  const flags: string[] = [];
  const rest = [...words];
  while (rest[0]?.startsWith('-')) {
    const word = rest.shift() as string;
    if (word === '--') break;
    const flag = SHORT[word] ?? word.replace(/^[^=]+/, (name) => name.replaceAll('_', '-'));
    flags.push(WITH_VALUE.test(flag) ? `${flag}=${rest.shift() ?? ''}` : flag);
  }
  return { flags, rest };
}

export function parseNodeOptions(text = ''): readonly string[] {
  const words = (text.match(/("(\\.|[^"\\])*"|\S)+/g) ?? []).map((word) =>
    word.replace(/"((?:\\.|[^"\\])*)"/g, (_, quoted: string) => quoted.replace(/\\(.)/g, '$1')),
  );
  return splitFlags(words).flags;
}

export function formatNodeOptions(flags: readonly string[]): string {
  const quote = (value: string): string => `"${value.replace(/["\\]/g, '\\$&')}"`;
  return flags.map((flag) => flag.replace(/(?<==).*[\s"].*/s, quote)).join(' ');
}

/** Undefined if the flag is not supported. */
export function kindOfFlag(flag: string): FlagKind | undefined {
  return (Object.keys(FLAGS) as FlagKind[]).find((kind) => FLAGS[kind].test(flag));
}

export function threadFlags(options: string | undefined): readonly string[] {
  return parseNodeOptions(options).filter((flag) => kindOfFlag(flag) === 'thread');
}

export function flagValues(flags: readonly string[], name: string): string[] {
  return flags.flatMap((flag) => (flag.startsWith(`${name}=`) ? flag.slice(name.length + 1) : []));
}

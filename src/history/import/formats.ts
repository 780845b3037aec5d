// The formats that Ordeal reads.

/** The input formats and their descriptions, in the order of `ordeal check --help`. */
export const FORMATS = {
  ordeal: "Ordeal's history.jsonl: one event per line",
  operations: 'JSONL, one complete operation per line: client, key, f, arg, ret, call, return',
  'jepsen-edn': "Jepsen's history.edn: a sequence or a vector of maps; Knossos' vectors",
  'jepsen-json': "Jepsen's history as JSON: one event per line or one array",
  'jepsen-txt': "Jepsen's history.txt: process, type, function and value on each line",
  'jepsen-binary': "Jepsen's test.jepsen: a stored test with its history",
  'jepsen-log': 'log lines of jepsen.util',
  'porcupine-kv': "Porcupine's kv format: EDN maps with :key, and get, put and append",
  plume: 'text format of Plume, PolySI and AWDIT: r(key,value,session,transaction) on each line',
  awdit:
    "AWDIT's text format: r key value, with ---- between transactions and ==== between sessions",
  cobra: "Cobra's logs: a directory with one log per client",
  dbcop: "dbcop's histories: JSON, or history.bincode",
} as const satisfies Readonly<Record<string, string>>;

/** The name of a format that a history can be read from. */
export type FormatName = keyof typeof FORMATS;

/** The syntax of a Jepsen history. */
export type Notation = 'edn' | 'json';

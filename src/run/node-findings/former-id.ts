// Computes the id that a node's failure had before ids named the cause: its last error line, with
// the header and the source lines. Users have committed these ids, so the result must not change.

import { withoutVariables } from '../../../checkers/diagnosis/nodes/error-kind.ts';

const JSON_MESSAGE = /"@?(?:msg|message|err|error|reason|text)": ?"((?:[^"\\]|\\.)+)/g;
const LOGFMT_MESSAGE = /\b(msg|message|err|error|reason)="((?:[^"\\]|\\.)*)"/g;
/** The process and role in a Redis line, and the header of a glog line. */
const LOG_HEADER = /^(\d+:[A-Z] .{24} [#*] |[EF]\d{4,8} [\d:. ]+ \S+:\d+\] )/;

/** The part of the id after its type. `line` is an `ExitError.line` without secrets. */
export function formerKind(line: string, names: readonly string[]): string {
  const fields = line.startsWith('{') ? [...line.matchAll(JSON_MESSAGE)] : [];
  const text = fields.length > 0 ? fields.map(([, value]) => value).join(': ') : line;
  const message = text.replace(LOG_HEADER, '').replace(LOGFMT_MESSAGE, '$1=$2');
  return withoutVariables(message.replaceAll('\\"', '"'), names);
}

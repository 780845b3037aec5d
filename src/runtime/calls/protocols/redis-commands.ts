// Names Redis commands, and finds those that a replica refuses.

import { createHash } from 'node:crypto';
import { shortHash } from '../../../base/short-hash.ts';
import { anyOf, keyPattern } from './names.ts';
import { type Label, label, remember } from './parser.ts';

const SESSION =
  /^(PING|ECHO|SELECT|CLIENT|INFO|COMMAND|CONFIG|CLUSTER|SENTINEL|ROLE|READONLY|READWRITE|ASKING|QUIT|RESET|SCRIPT|UNWATCH|TIME|[PS]?(UN)?SUBSCRIBE)$/;
const KEYED_READS = anyOf(`M?GET GETRANGE GETBIT BITCOUNT BITPOS STRLEN EXISTS TYPE P?TTL DUMP WATCH
  HM?GET HGETALL HKEYS HVALS HEXISTS [HLX]LEN [HSZ]SCAN LRANGE LINDEX LPOS [SZ]CARD SMEMBERS
  SM?ISMEMBER [SZ]RANDMEMBER SINTER SUNION SDIFF ZM?SCORE ZCOUNT Z(REV)?RANK XPENDING PFCOUNT
  [XZ](REV)?RANGE(BYSCORE|BYLEX)? GEO(POS|DIST|SEARCH) JSON.M?GET`);
const KEYED_WRITES = anyOf(`[HL]?M?SET(NX)? P?SETEX SETRANGE SETBIT GET(SET|DEL|EX) APPEND UNLINK
  [HZ]?(INCR|DECR)(BY|BYFLOAT)? [HX]?DEL H?P?EXPIRE(AT)? PERSIST RENAME(NX)? COPY RESTORE SORT
  [LR]PUSHX? B?[LRS]POP B?RPOPLPUSH B?[LS]MOVE [LSZ]REM [LX]TRIM LINSERT (S|Z|X|PF|GEO)ADD XACK
  B?ZPOP(MIN|MAX) ZREMRANGEBY[A-Z]+ [SZ][A-Z]+STORE X(AUTO)?CLAIM S?PUBLISH JSON.[A-Z]+`);
const OTHER_READS = /^(KEYS|SCAN|DBSIZE|RANDOMKEY|XREAD|XINFO|PUBSUB|\w+_RO)$/;
const OTHER_WRITES = /^(XREADGROUP|XGROUP|B?[LZ]MPOP|FLUSH(ALL|DB)|BITOP|PFMERGE)$/;
/** These are named like writes, but a replica may accept them. */
const REPLICA_SAFE = /^(S?PUBLISH|SORT|JSON.(M?GET|TYPE|RESP|OBJKEYS|ARRINDEX|\w+LEN))$/;
const KEY_POSITIONS: Readonly<Record<string, number>> = {
  XGROUP: 2,
  XINFO: 2,
  LMPOP: 2,
  ZMPOP: 2,
  BLMPOP: 3,
  BZMPOP: 3,
  FCALL: 1,
  FCALL_RO: 1,
};
const TRANSACTION_ROLES: Readonly<Record<string, Label['role']>> = {
  MULTI: 'begin',
  EXEC: 'commit',
  DISCARD: 'rollback',
};

export function describeCommand(words: readonly string[]): Label {
  const [command, argument] = [words[0]?.toUpperCase() ?? '', words[1] ?? ''];
  if (!/^[A-Z][A-Z._]{1,24}$/.test(command)) return label('write', 'command');
  if (command === 'AUTH' || command === 'HELLO') return label('session', 'connect');
  if (SESSION.test(command)) return label('session', command);
  const isRead = KEYED_READS.test(command) || OTHER_READS.test(command);
  const role = TRANSACTION_ROLES[command] ?? (isRead ? 'read' : 'write');
  if (command.startsWith('EVAL')) {
    // Clients send a script's text once on each connection, and then its hash. Both are one call.
    const hash = command.includes('SHA') ? argument.toLowerCase() : sha1(argument);
    return { name: 'EVALSHA', shape: shortHash(hash), role };
  }
  return label(role, command, keyPattern(words[keyPosition(command, words)] ?? ''));
}

/** -1 for an unknown command, whose first argument might be a value. */
function keyPosition(command: string, words: readonly string[]): number {
  if (KEYED_READS.test(command) || KEYED_WRITES.test(command)) return 1;
  if (command.startsWith('XREAD'))
    return words.findIndex((word) => /^streams$/i.test(word)) + 1 || -1;
  return KEY_POSITIONS[command] ?? -1;
}

/** Learns from a connection's commands which scripts write. */
export class WriteDetector {
  readonly #scripts = new Map<string, boolean>();

  /** False for a script whose text was not sent on this connection. */
  needsPrimary([verb = '', first = '', second = '']: readonly string[]): boolean {
    const command = verb.toUpperCase();
    if (command === 'EVAL') return this.#learn(first);
    if (command === 'EVALSHA') return this.#scripts.get(first.toLowerCase()) === true;
    if (command === 'SCRIPT' && /^load$/i.test(first)) this.#learn(second);
    return isWrite(command);
  }

  #learn(script: string): boolean {
    const calls = [...script.matchAll(/call\s*\(\s*["']([a-z.]+)["']/gi)];
    const writes = calls.some(([, command]) => isWrite(command!.toUpperCase()));
    remember(this.#scripts, sha1(script), writes);
    return writes;
  }
}

function isWrite(command: string): boolean {
  return (KEYED_WRITES.test(command) || OTHER_WRITES.test(command)) && !REPLICA_SAFE.test(command);
}

function sha1(script: string): string {
  return createHash('sha1').update(script, 'latin1').digest('hex');
}

// Follows the commands on one connection, to refuse those that cannot be simulated and to remove
// measurements of the host from the replies to INFO.

const REFUSED =
  /^(?:(?:REPLICAOF|SLAVEOF)(?! NO$)|MIGRATE|P?SYNC|FAILOVER|MODULE LOAD(?:EX)?|SCRIPT DEBUG|DEBUG (?:SLEEP|RESTART|CRASH-AND-RECOVER))(?= |$)/;

/** The lines of INFO that depend only on the simulation. */
const STABLE_INFO =
  /^(?:$|# |db\d+:|errorstat_|cmdstat_|(?:redis_version|redis_mode|arch_bits|run_id|uptime_in_\w+|hz|(?:connected|blocked)_clients|maxmemory|maxmemory_policy|(?:async_)?loading|aof_enabled|\w+_in_progress|\w+_status|rdb_changes_since_last_save|rdb_last_save_time|total_connections_received|total_commands_processed|(?:expired|evicted)_keys|keyspace_\w+|pubsub_\w+|role|connected_slaves|master_repl\w+|cluster_enabled):)/;
const INFO_REPLY =
  /([$=])(\d+)\r\n(txt:)?(?=# (?:Server|Clients|Memory|Persistence|Threads|Stats|Replication|CPU|Modules|(?:Command|Error|Latency)stats|Cluster|Keyspace|Keysizes|Hotkeys|Debug)\r\n)/g;
/** Longer than the name of every command and subcommand. */
const WORD_LENGTH_MAX = 32;

export class Conversation {
  readonly #refuse: (command: string) => void;
  #unparsed = '';
  /** The first two words of the current command. */
  #words: string[] = [];
  #wordsLeft = 0;
  #bytesToSkip = 0;
  #infosPending = 0;

  constructor(refuse: (command: string) => void) {
    this.#refuse = refuse;
  }

  /** Reads the next bytes from the client. Redis itself rejects malformed input. */
  request(bytes: Uint8Array): void {
    const text = this.#unparsed + Buffer.from(bytes).toString('latin1');
    let at = this.#bytesToSkip;
    for (let next = this.#read(text, at); next !== null; next = this.#read(text, at)) at = next;
    this.#bytesToSkip = Math.max(0, at - text.length);
    this.#unparsed = text.slice(at);
  }

  /** Returns the bytes for the client. `bytes` holds whole replies. */
  reply(bytes: Buffer): Buffer {
    if (this.#infosPending === 0) return bytes;
    const text = bytes.toString('latin1');
    let [result, at] = ['', 0];
    for (const match of text.matchAll(INFO_REPLY)) {
      const [header, type, length, format = ''] = match;
      const start = match.index + header.length;
      const end = start + Number(length) - format.length;
      const lines = text.slice(start, end).split('\r\n');
      const kept = format + lines.filter((line) => STABLE_INFO.test(line)).join('\r\n');
      result += `${text.slice(at, match.index)}${type}${kept.length}\r\n${kept}`;
      at = end;
      if (--this.#infosPending === 0) break;
    }
    return Buffer.from(result + text.slice(at), 'latin1');
  }

  /** Reads a header, a word or an inline command. Returns its end, or null if it is incomplete. */
  #read(text: string, at: number): number | null {
    const next = text.indexOf('\n', at) + 1;
    if (next === 0) return null;
    const line = text.slice(at, next);
    const size = Math.max(0, Number.parseInt(line.slice(1), 10) || 0);
    if (this.#wordsLeft === 0) {
      if (line.startsWith('*')) this.#wordsLeft = size;
      else this.#command(line.trim().split(/\s+/, 2));
      return next;
    }
    if (this.#words.length < 2) {
      const end = next + Math.min(size, WORD_LENGTH_MAX);
      if (end > text.length) return null;
      this.#words.push(text.slice(next, end));
    }
    if (--this.#wordsLeft === 0) this.#command(this.#words.splice(0));
    return next + size + '\r\n'.length;
  }

  #command(words: readonly string[]): void {
    if (words[0]?.toUpperCase() === 'INFO') this.#infosPending++;
    const refused = REFUSED.exec(words.join(' ').toUpperCase());
    if (refused !== null) this.#refuse(refused[0]);
  }
}

// Maelstrom's protocol, for local processes and for simulated ones. A violation is reported with
// the offending message, because nothing else is known about the program.

import { NodeError } from '../../base/errors.ts';
import type { Random } from '../../base/random.ts';
import type { Body, Message, NodeId } from '../../node/types.ts';
import type { Misspoken, Reply } from '../abilities/messages.ts';
import type { SpeakerImplementation } from '../implementation.ts';
import { ClientLinks } from '../links/client-links.ts';
import type { ClusterSpec } from '../types.ts';
import { involvesClient } from './message-counter.ts';
import { createServices } from './services.ts';
import {
  mayLoseNumbers,
  parseVerbatim,
  parseWithoutRounding,
  stringifyVerbatim,
} from './wire-numbers.ts';

/** How long a node may take to answer what it is told at its start. */
const GREETING_MS = 10_000;
/** So much of a message is shown. */
const SHOWN_LENGTH = 160;
/** A second reply is detected if at most so many other replies came in between. */
const REPLIES_REMEMBERED = 20_000;

/** A message with the text in which it was written, which keeps its numbers exact. */
export interface WrittenMessage extends Message {
  readonly line: string;
}

export class SpeakerProtocol {
  /** By name. Each takes the line of a request, and returns the reply. */
  readonly services = new Map<string, (line: string) => WrittenMessage>();
  readonly #implementation: SpeakerImplementation;
  readonly #spec: ClusterSpec;
  readonly #latencies: Random;
  /** Whom a node may write to, besides clients. */
  readonly #known: Set<string>;
  /** Requests of clients that were answered recently, in two generations: `c1 17`. */
  #answered = new Set<string>();
  #answeredEarlier = new Set<string>();
  #messages = 0;

  constructor(implementation: SpeakerImplementation, spec: ClusterSpec, random: Random) {
    this.#implementation = implementation;
    this.#spec = spec;
    this.#latencies = random.fork('latency');
    for (const [name, service] of createServices(random.fork('services'))) {
      this.services.set(name, (line) => {
        const { src, body } = parseVerbatim(line) as Message;
        const asked = body.msg_id === undefined ? {} : { in_reply_to: body.msg_id };
        const reply = { src: name, dest: src, body: { ...service(src, body), ...asked } };
        return { ...reply, line: stringifyVerbatim(reply) };
      });
    }
    this.#known = new Set([...spec.nodes, ...this.services.keys(), 'ordeal', 'monitor']);
  }

  /** Sends the messages that follow `init`. Rejects with a `NodeError` unless all are accepted. */
  async greet(node: NodeId, ask: (body: Body, timeoutMs: number) => Promise<Reply>): Promise<void> {
    const { nodes, options, workload = '' } = this.#spec;
    for (const body of this.#implementation.greetings({ id: node, nodes, options, workload })) {
      const reply = await ask(body, this.#spec.startWithinMs ?? GREETING_MS);
      if (reply.kind === 'reply' && reply.body.type !== 'error') continue;
      const why = reply.kind === 'reply' ? JSON.stringify(reply.body) : reply.reason;
      throw new NodeError({
        message: `${node} did not acknowledge the ${body.type} message: ${why}`,
        hint: `the node must reply with ${body.type}_ok and set in_reply_to to the msg_id of the request`,
      });
    }
  }

  /** Each message gets a number, as Maelstrom gives it. */
  lineFor({ src, dest, body }: Message, line: string): string {
    const id = this.#messages++;
    if (!mayLoseNumbers(line)) return JSON.stringify({ id, src, dest, body });
    return stringifyVerbatim({ id, src, dest, body: (parseVerbatim(line) as Message).body });
  }

  /**
   * Large integers that a node chose, such as ids, must stay distinct in the history. A read
   * returns what clients wrote, so a large integer there is wrong, rounded or not.
   */
  replyIn({ body }: Message, line: string): Body {
    if (body.type === 'read_ok' || !mayLoseNumbers(line)) return body;
    return (parseWithoutRounding(line) as Message).body;
  }

  /** As in Maelstrom, messages of services are delayed too, and those of clients are not. */
  latencyMs(message: Message): number {
    if (involvesClient(message)) return 0;
    return this.#implementation.latencyMs(this.#spec.options, this.#latencies);
  }

  /** Nodes may pass the requests of clients on. */
  maySend(node: NodeId, name: string): boolean {
    return name === node || ClientLinks.isClient(name);
  }

  problemWith(node: NodeId, line: string, message: Message | null): Misspoken | null {
    const tell = (problem: string, asked: string, isHarmless = false): Misspoken => ({
      text: `${node} ${problem}: ${shown(line)}; ${asked}`,
      isHarmless,
    });
    if (message === null) {
      return isJson(line)
        ? tell('wrote an invalid message', 'expected src, dest, and a body with a type')
        : tell(
            'wrote a line that is not JSON',
            'use stdout for messages only, and stderr for logs',
          );
    }
    const { src, dest, body } = message;
    if (!this.maySend(node, src)) return tell(`sent a message as ${src}`, `src must be ${node}`);
    if (!ClientLinks.isClient(dest)) {
      if (this.#known.has(dest)) return null;
      return tell(
        `sent a message to unknown destination ${dest}`,
        'the init message lists the nodes',
      );
    }
    const request = `${dest} ${body.in_reply_to}`;
    if (body.in_reply_to === undefined) {
      return tell('replied without in_reply_to', 'set it to the msg_id of the request');
    }
    if (this.#answered.has(request) || this.#answeredEarlier.has(request)) {
      return tell('replied twice to one request', 'expected one reply per request', true);
    }
    this.#answered.add(request);
    if (this.#answered.size === REPLIES_REMEMBERED) {
      this.#answeredEarlier = this.#answered;
      this.#answered = new Set();
    }
    return null;
  }
}

function isJson(line: string): boolean {
  try {
    JSON.parse(line);
    return true;
  } catch {
    return false;
  }
}

function shown(line: string): string {
  return line.length <= SHOWN_LENGTH ? line : `${line.slice(0, SHOWN_LENGTH)}…`;
}

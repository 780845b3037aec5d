// Requests a queue's leader with AMQP 1.0, which RabbitMQ 4 serves on the client port without a plugin.

import { connect } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { Links } from 'ordeal';
import { addressOf, loginOf } from '../connect.ts';
import {
  binary,
  composite,
  decode,
  described,
  FALSE,
  frame,
  framesOf,
  map,
  NULL,
  string,
  symbol,
  TRUE,
  ubyte,
  uint,
} from './codec.ts';

const Code = {
  ...{ open: 0x10, begin: 0x11, attach: 0x12, flow: 0x13, transfer: 0x14, end: 0x17, close: 0x18 },
  ...{
    source: 0x28,
    target: 0x29,
    saslInit: 0x41,
    saslOutcome: 0x44,
    properties: 0x73,
    value: 0x77,
  },
};
/** The position of `properties` among the fields of `open`. */
const OPEN_PROPERTIES = 9;
const ZERO = uint(0);
/** In frames. The request and its reply need one each. */
const WINDOW = uint(16);

type Sections = readonly {
  readonly code: number;
  readonly value: Readonly<Record<string, unknown>>;
}[];

/** Rejects if the node is down. A node that takes longer than `waitMs` to name the leader does not lead. */
export async function leadsOverAmqp(
  node: Links,
  queue: string,
  waitMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  const { username, password, vhost } = loginOf(node);
  const { host, port } = addressOf(node, node.home);
  const options = { host, port, signal, ...node.tls?.() };
  const socket = (node.tls ? connectTls(options) : connect(options)).setNoDelay();
  const frames = framesOf(socket);
  const exchange = async (expected: number, ...parts: Buffer[]): Promise<Sections> => {
    socket.write(Buffer.concat(parts));
    for (let next = await frames.next(); !next.done; next = await frames.next()) {
      const sections = decode(next.value) as Sections;
      const code = sections[0]?.code;
      if (code === expected) return sections;
      if (code === Code.end || code === Code.close)
        throw new Error(`the server refused the request: ${JSON.stringify(sections)}`);
    }
    throw new Error('the server closed the connection');
  };
  let isLate = false;
  try {
    const login = composite(Code.saslInit, symbol('PLAIN'), binary(`\0${username}\0${password}`));
    const [outcome] = await exchange(Code.saslOutcome, header(3), frame('sasl', login));
    if (outcome?.value[0] !== 0) throw new Error('ACCESS_REFUSED - Login was refused');
    const [open] = await exchange(
      Code.open,
      header(0),
      perform(Code.open, string('ordeal'), string(`vhost:${vhost}`)),
    );
    const name: unknown = Object(open?.value[OPEN_PROPERTIES]).node;
    socket.setTimeout(waitMs, () => {
      isLate = true;
      socket.destroy();
    });
    await exchange(
      Code.flow,
      perform(Code.begin, NULL, ZERO, WINDOW, WINDOW),
      attach(0, FALSE),
      attach(1, TRUE),
    );
    const credit = perform(Code.flow, NULL, WINDOW, ZERO, WINDOW, uint(1), NULL, uint(1));
    const reply = await exchange(Code.transfer, credit, get(`/queues/${queue}`));
    await exchange(Code.close, perform(Code.close)).catch(() => undefined);
    return name !== undefined && reply.at(-1)?.value?.['leader'] === name;
  } catch (error) {
    if (isLate) return false;
    throw error;
  } finally {
    socket.destroy();
  }
}

function header(protocol: number): Buffer {
  return Buffer.concat([Buffer.from('AMQP'), Buffer.of(protocol, 1, 0, 0)]);
}

function perform(code: number, ...fields: Buffer[]): Buffer {
  return frame('amqp', composite(code, ...fields));
}

/** One half of the pair of links to the management address. Its messages are sent settled. */
function attach(handle: number, isReceiver: Buffer): Buffer {
  const ends = [Code.source, Code.target].map((code) => composite(code, string('/management')));
  return perform(
    Code.attach,
    ...[string('ordeal'), uint(handle), isReceiver, ubyte(1), ubyte(0), ...ends],
    ...[NULL, NULL, ZERO, NULL, NULL, NULL, map(symbol('paired'), TRUE)],
  );
}

function get(path: string): Buffer {
  return frame(
    'amqp',
    composite(Code.transfer, ZERO, ZERO, binary('1'), ZERO, TRUE),
    composite(Code.properties, string('1'), NULL, string(path), string('GET'), string('$me')),
    described(Code.value, NULL),
  );
}

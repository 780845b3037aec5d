// Writes protocol messages as Latin-1 text.

import { int32, writeDocument } from '../../../../src/runtime/calls/protocols/bson.ts';
import { packet } from '../../../../src/runtime/calls/protocols/mysql-packets.ts';
import { dialogue, type Turn } from './conversation.ts';

export const textOf = (bytes: Buffer): string => bytes.toString('latin1');
export const bigEndian = (value: number): string => textOf(int32(value).reverse());
export const mysql = (sequence: number, body: string): string =>
  textOf(packet(sequence, Buffer.from(body, 'latin1')));
export const postgres = (type: string, body = ''): string =>
  type + bigEndian(body.length + 4) + body;
export const amqp = (type: string, body: string): string =>
  `${type}\0\x01${bigEndian(body.length)}${body}\xce`;
export const publish = (body: string): string =>
  amqp('\x01', '\0\x3c\0\x28\0\0\0\x01q\0') +
  amqp('\x02', `\0\x3c\0\0\0\0\0\0${bigEndian(body.length)}\0\0`) +
  amqp('\x03', body);
export const mongo = (
  fields: Record<string, string | number>,
  responseTo = 0,
  opcode = 2013,
): string => {
  const document = textOf(writeDocument(fields));
  return `${[21 + document.length, 1, responseTo, opcode, 0].map(int32).map(textOf).join('')}\0${document}`;
};
export const MYSQL_OK = mysql(1, '\0\x01\0\x02\0\0\0');
export const mysqlStart = (capabilities: number): Turn[] =>
  dialogue(
    '',
    mysql(0, `\n8.4\0${(capabilities & 0x800 ? '\xff' : '\xf7').repeat(15)}${'\xff'.repeat(16)}`),
    mysql(1, textOf(int32(capabilities | 0x200))),
    MYSQL_OK,
  );
export const POSTGRES_START = dialogue(postgres('', '\0\x03\0\0user\0u\0\0'), postgres('Z', 'I'));
export const AMQP_START = dialogue('AMQP\0\0\x09\x01', '', amqp('\x01', '\0\x55\0\x0a\x01'));

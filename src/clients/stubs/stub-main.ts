// The process of a stub. It is bundled into one file, which runs in every runtime.

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { gunzipSync } from 'node:zlib';
import type { StubDefinition } from '../../config/stubs/definition.ts';
import { DEFINITION_VARIABLE, portsOf } from './protocol.ts';
import { Stub } from './stub.ts';

const BODY_BYTES_MAX = 8 * 2 ** 20;

const definition = JSON.parse(process.env[DEFINITION_VARIABLE] ?? '{}') as StubDefinition;
const log = (line: string): void => void process.stdout.write(`${line}\n`);
const stub = new Stub(definition, log);

function receive(request: IncomingMessage, response: ServerResponse): void {
  const chunks: Buffer[] = [];
  let bytes = 0;
  request.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes <= BODY_BYTES_MAX) chunks.push(chunk);
  });
  request.on('end', () => {
    try {
      if (bytes > BODY_BYTES_MAX) throw new Error('its body exceeds 8 MiB');
      answer(request, Buffer.concat(chunks), response);
    } catch (error) {
      stub.overflow(`a request could not be read: ${(error as Error).message}`);
      response.writeHead(400).end();
    }
  });
}

function answer(request: IncomingMessage, sent: Buffer, response: ServerResponse): void {
  const { method = '', url = '' } = request;
  const headers = request.headers as Record<string, string>;
  const isCompressed = headers['content-encoding'] === 'gzip';
  const body = isCompressed ? gunzipSync(sent, { maxOutputLength: BODY_BYTES_MAX }) : sent;
  const reply = stub.answer({ method, url, headers, body: body.toString() });
  response.statusCode = reply.status;
  for (const [name, value] of Object.entries(reply.headers)) response.setHeader(name, value);
  response.end(reply.body);
}

// Closing an idle connection could race with a request, which would be an unplanned fault.
const server = createServer({ keepAliveTimeout: 0 }, receive);
server.on('clientError', (error: NodeJS.ErrnoException, socket) => {
  if (error.code === 'HPE_INVALID_METHOD') {
    stub.overflow('a request was not plain HTTP; call the stub with http://');
  }
  socket.destroy();
});

const ports = portsOf(definition);
createServer((_, response) => {
  response.setHeader('connection', 'close').end(JSON.stringify(stub.records));
}).listen(ports.records, '0.0.0.0', () => server.listen(ports.http, '0.0.0.0'));

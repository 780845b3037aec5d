// Attaches to the streams of a container, with a request that has no body.
//
// dockerode's `attach` also sends its options as a JSON body. The engine never reads that body, so
// it ends up on the container's stdin if it arrives after the headers, as it can behind a socket
// proxy (dockerode issues 742 and 777).

import { Duplex, type Readable } from 'node:stream';
import type Docker from 'dockerode';

/** Resolves to the multiplexed stdout and stderr; with `stdin`, writes go to the container. */
export function attach(
  container: Docker.Container,
  { stdin }: { readonly stdin: boolean },
): Promise<Duplex> {
  const request = {
    path: `/containers/${container.id}/attach?`,
    method: 'POST',
    options: { stream: true, stdin, stdout: true, stderr: true },
    // Replaces the JSON body. Without any, an empty chunked body would be sent: five bytes.
    file: Buffer.alloc(0),
    hijack: true,
    isStream: true,
    statusCodes: { 200: true, 404: 'no such container', 500: 'server error' },
  };
  return new Promise((resolve, reject) => {
    container.modem.dial(request, (error: Error | null, stream: Readable) => {
      if (error !== null) return reject(error);
      if (stream instanceof Duplex) return resolve(stream);
      stream.destroy();
      reject(
        new Error('the engine, or a proxy in front of it, did not upgrade the attach request'),
      );
    });
  });
}

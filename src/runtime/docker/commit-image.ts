// Turns a container into an image, with a request that both Docker and Podman accept.

import type Docker from 'dockerode';

/** `changes` are Dockerfile instructions. Resolves to the image's id; it need not have a name. */
export async function commitImage(
  container: Docker.Container,
  name: string | null,
  changes: readonly string[],
): Promise<string> {
  const [repo = '', tag = ''] = name?.split(':') ?? [];
  // Podman reads only one `changes` parameter, and requires a body; dockerode omits an empty one.
  const query = { container: container.id, repo, tag, changes: changes.join('\n'), pause: false };
  const committed = await container.commit({ _query: query, _body: { Labels: {} } });
  return committed.Id as string;
}

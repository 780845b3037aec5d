// Turns a container into an image, with a request that both Docker and Podman accept.

import type Docker from 'dockerode';

/** Marks the commit in the image's history. Unlike a label, later layers do not inherit it. */
export const COMMIT_COMMENT = 'Committed by Ordeal';

/** `changes` are Dockerfile instructions. Resolves to the image's id; it need not have a name. */
export async function commitImage(
  container: Docker.Container,
  name: string | null,
  changes: readonly string[],
): Promise<string> {
  const [repo = '', tag = ''] = name?.split(':') ?? [];
  // Podman reads only one `changes` parameter, and requires a body; dockerode omits an empty one.
  const query = {
    container: container.id,
    repo,
    tag,
    comment: COMMIT_COMMENT,
    changes: changes.join('\n'),
    pause: false,
  };
  const committed = await container.commit({ _query: query, _body: { Labels: {} } });
  return committed.Id as string;
}

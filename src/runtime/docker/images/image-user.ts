// Resolves the user of a container to numbers.

export interface Identity {
  readonly uid: number;
  readonly gid: number;
}

export const ROOT: Identity = { uid: 0, gid: 0 };

export function isNumericUser(user: string): boolean {
  return /^\d+(:|$)/.test(user);
}

/**
 * `user` is `USER` or `USER:GROUP`; a group's name is ignored. An unknown user counts as root, and
 * the engine reports it when the container starts.
 */
export async function identityOf(
  user: string,
  readImageFile: (path: string) => Promise<string | null>,
): Promise<Identity> {
  const [name = '', group = ''] = user.split(':');
  const gid = /^\d+$/.test(group) ? Number(group) : undefined;
  if (name === '' || isNumericUser(name)) return { uid: Number(name), gid: gid ?? 0 };
  const lines = (await readImageFile('/etc/passwd'))?.split('\n');
  const fields = lines?.find((line) => line.startsWith(`${name}:`))?.split(':');
  return fields === undefined ? ROOT : { uid: Number(fields[2]), gid: gid ?? Number(fields[3]) };
}

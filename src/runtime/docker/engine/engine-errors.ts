// What the engine's refusals mean to a user. The engine has no stable codes beyond HTTP's, so its
// texts are matched.

interface KnownFailure {
  readonly matches: RegExp;
  readonly hint: string;
}

const SSH_HINT =
  'check that `ssh HOST docker version` works without a prompt: add the host to known_hosts, and your key to ssh-agent';

const KNOWN_FAILURES: readonly KnownFailure[] = [
  { matches: /ssh failed/, hint: SSH_HINT },
  {
    matches: /authorization denied|HTTP code 40[13]\) unexpected/,
    hint: 'the engine, or a proxy in front of it, denied the request: Ordeal must manage containers, images, networks and volumes',
  },
  {
    matches: /ENOENT/,
    hint: 'install and start Docker (on Debian: apt-get install docker.io), or use --runtime process',
  },
  {
    matches: /EACCES|EPERM/,
    hint: 'add yourself to the group "docker" (sudo usermod -aG docker $USER, then log in again), or use rootless Docker',
  },
  {
    matches: /ECONNREFUSED|ECONNRESET|EPIPE|socket hang up|ENOTFOUND/,
    hint: 'the engine is not running: start it (systemctl start docker), then run `ordeal doctor`',
  },
  {
    matches: /no space left|ENOSPC/i,
    hint: "the engine's disk is full: free some space (docker system prune), then run `ordeal doctor`",
  },
  {
    matches: /port is already allocated|address already in use/i,
    hint: 'another program took the port at the same time: try again',
  },
  {
    matches: /pool overlaps|no available.*address|already allocated/i,
    hint: 'remove unused networks: `ordeal clean`, then docker network prune',
  },
  {
    matches: /no such image/i,
    hint: 'the image was removed, or replaced by `docker build`, while it was being used: try again',
  },
  {
    matches: /took longer than/,
    hint: 'the engine is overloaded or unresponsive: check its log, restart it, then run `ordeal clean`',
  },
  {
    matches: /sysctl|cgroup|apparmor|seccomp|permission denied|operation not permitted/i,
    hint: 'the engine denied a permission that the sandbox needs: run `ordeal doctor` to see what it allows',
  },
];

/** What to do about an error of the engine, or of the connection to it. */
export function hintFor(error: unknown): string {
  const code = (error as { readonly code?: unknown } | null)?.code;
  const text = `${typeof code === 'string' ? code : ''} ${error instanceof Error ? error.message : String(error)}`;
  const known = KNOWN_FAILURES.find((failure) => failure.matches.test(text));
  return known?.hint ?? 'run `ordeal doctor` to check the engine';
}

/** What to do about a failure to connect to an engine over the network. */
export function connectionHint(kind: 'tcp' | 'ssh', cause: string): string {
  if (kind === 'ssh') return SSH_HINT;
  if (/expired/i.test(cause)) return 'renew the certificate, and check the clocks of both machines';
  if (/HTTPS server/.test(cause)) return 'set DOCKER_TLS_VERIFY=1 and DOCKER_CERT_PATH';
  if (/wrong version number|packet length/.test(cause)) {
    return 'this port does not use TLS: unset DOCKER_TLS_VERIFY, or use the TLS port (usually 2376)';
  }
  if (/certificate|unknown ca|key values/i.test(cause)) {
    return 'check that ca.pem, cert.pem and key.pem in DOCKER_CERT_PATH, or in the context, belong to this engine';
  }
  return 'check that the engine is running, and that `docker version` works with the same settings';
}

/** The HTTP status of the engine's answer, or null where it gave none. */
export function statusOf(error: unknown): number | null {
  const status = (error as { readonly statusCode?: unknown } | null)?.statusCode;
  return typeof status === 'number' ? status : null;
}

/** A missing device, a mount that cannot propagate, as in a rootless engine, or a denied privilege. */
const REFUSAL =
  /\/dev\/fuse.*(no such|not a device)|not a shared mount|operation not permitted|permission denied|invalid CapAdd/i;

/** The engine's reason if it refuses a container's devices, mounts or privileges, and otherwise null. */
export function engineRefusal(error: unknown): string | null {
  const status = statusOf(error);
  if (status === null) return null;
  const text = (error as Error).message.replace(/^\(HTTP code \d+\) .*? - /, '').trim();
  return status === 403 || REFUSAL.test(text) ? text : null;
}

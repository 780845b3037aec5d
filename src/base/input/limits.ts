// The limits on everything that Ordeal reads from files. A test compares docs/reference/limits.md with them.

import { formatByteSize } from '../byte-size.ts';
import { InputError } from '../errors.ts';
import { formatNumber } from '../text.ts';

export interface Limit {
  /** Completes "the limit of 4 MiB for". */
  readonly subject: string;
  readonly max: number;
  /** Default: bytes. */
  readonly unit?: string;
  readonly remedy: string;
  /** Only for files that the user names, because a pipe without a writer blocks forever. */
  readonly allowsPipe?: true;
  /** The content of a pipe is kept for later reads. */
  readonly isReread?: true;
}

const MIB = 2 ** 20;
/** V8's longest string, so no release could read more as one text. */
const STRING_BYTES = 512 * MIB;
const CHECK_PATH = 'check that this is the right file';
const SHORTEN_CAMPAIGN = 'use seed ranges instead of lists, or split the campaign';

export const LIMITS = {
  config: {
    subject: 'a YAML config or Compose file',
    max: 4 * MIB,
    remedy: `${CHECK_PATH}, and move large data into separate files`,
    allowsPipe: true,
    isReread: true,
  },
  configTokens: {
    subject: 'a YAML config or Compose file',
    max: 1_000_000,
    unit: 'YAML tokens',
    remedy: 'move large data into separate files, and repeat less with aliases',
  },
  settings: {
    subject: 'a settings file',
    max: 4 * MIB,
    remedy: `${CHECK_PATH}, and remove the entries that you do not need`,
  },
  projectBytes: {
    subject: 'a Compose project',
    max: 16 * MIB,
    remedy: 'each use of a file counts: split the large files that many services load',
  },
  projectValues: {
    subject: 'a Compose project',
    max: 1_000_000,
    unit: 'values',
    remedy: 'each use of a file counts: split the large files that many services extend',
  },
  projectFiles: {
    subject: 'a Compose project',
    max: 1_000,
    unit: 'files',
    remedy: 'each use of a file counts: remove repeated includes',
  },
  projectServices: {
    subject: 'a Compose project',
    max: 1_000,
    unit: 'services',
    remedy: 'write a Compose file with only the services under test',
  },
  instructions: {
    subject: 'a simulated Dockerfile',
    max: 2_000,
    unit: 'instructions',
    remedy: "combine instructions, or list the service's ports and use --runtime docker",
  },
  expansion: {
    subject: 'expanded aliases or variables',
    max: 16 * MIB,
    remedy: 'refer to large values less often',
  },
  yamlDepth: { subject: 'YAML nesting', max: 128, unit: 'levels', remedy: 'flatten the value' },
  // The parser turns such a key into a string, which doubles in length with each level.
  yamlKeyDepth: {
    subject: 'a map or list used as a key',
    max: 4,
    unit: 'levels',
    remedy: 'put the text in quotes',
  },
  // Stored results quote the values of a history, which may have 512 levels.
  jsonDepth: { subject: 'JSON nesting', max: 1_000, unit: 'levels', remedy: CHECK_PATH },
  plan: {
    subject: 'a plan or zones file',
    max: 64 * MIB,
    remedy: `${CHECK_PATH}; to repeat a stored run, use \`ordeal replay\``,
    allowsPipe: true,
  },
  upload: {
    subject: 'a file in a request',
    max: 2048 * MIB,
    remedy: 'send a smaller file, or upload it from a script step',
  },
  program: {
    subject: "a program's file",
    max: STRING_BYTES,
    remedy: `${CHECK_PATH}, or split it`,
  },
  campaign: {
    subject: 'a campaign file',
    max: 4 * MIB,
    remedy: SHORTEN_CAMPAIGN,
    allowsPipe: true,
  },
  campaignTokens: {
    subject: 'a campaign file',
    max: 1_000_000,
    unit: 'YAML tokens',
    remedy: SHORTEN_CAMPAIGN,
  },
  // A ConfigMap holds 1 MiB, including its metadata.
  configMap: {
    subject: 'a Kubernetes ConfigMap',
    max: 1_000_000,
    unit: 'bytes',
    remedy: SHORTEN_CAMPAIGN,
  },
  blob: {
    subject: 'a blob or its log',
    max: STRING_BYTES,
    remedy: 'download the blob of that shard again, or split the campaign',
    allowsPipe: true,
  },
  stored: {
    subject: 'a stored result',
    max: STRING_BYTES,
    remedy: 'the file is probably corrupt: restore it, or repeat the run',
  },
  line: {
    subject: 'a line or operation',
    max: 256 * MIB,
    remedy: `${CHECK_PATH}, and that it has one complete event per line`,
  },
  wholeHistory: {
    subject: 'a test.jepsen or dbcop file',
    max: 4096 * MIB,
    remedy: 'use a format with one event per line, such as history.edn',
  },
  jsonHistory: {
    subject: 'dbcop JSON',
    max: STRING_BYTES,
    remedy: "use dbcop's binary format, or a format with one event per line",
  },
  device: { subject: 'a device', max: 4 * MIB, remedy: 'use a regular file' },
} as const satisfies Readonly<Record<string, Limit>>;

/** Input that exists but is not read. A caller must not treat it as absent. */
export class RefusedInputError extends InputError {}

/** `4 MiB`, `1,000 files`. */
export function formatLimit({ max, unit }: Limit): string {
  if (unit !== undefined) return `${formatNumber(max)} ${unit}`;
  return formatByteSize(max).replace(/\d+/, '$& ');
}

/** `place` is a file or a position in one. It is null if the caller adds it to the message. */
export function overLimit(place: string | null, limit: Limit): RefusedInputError {
  const text = `exceeds the limit of ${formatLimit(limit)} for ${limit.subject}`;
  const message = place === null ? text : `${place}: ${text}`;
  return new RefusedInputError({ message, hint: limit.remedy });
}

/** Adds to a total, and throws a `RefusedInputError` if the total exceeds its limit. */
export type Meter = (amount: number, place?: string) => void;

export function createMeter(limit: Limit): Meter {
  let total = 0;
  return (amount, place) => {
    total += amount;
    if (total > limit.max) throw overLimit(place ?? null, limit);
  };
}

/** gzip exceeds this ratio only on patterns that are shorter than one cell of a campaign. */
export const COMPRESSION_RATIO_MAX = 256;

/** The size to which this many bytes of compressed data may expand, in whole mebibytes. */
export function expandedBytesMax(bytes: number): number {
  return Math.max(LIMITS.expansion.max, Math.ceil((COMPRESSION_RATIO_MAX * bytes) / MIB) * MIB);
}

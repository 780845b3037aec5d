// Separates deliberate exits from panics. Many servers stop on purpose by aborting or panicking.

import type { PanicReport } from './report.ts';

/** The circumstance in which a node may give up. */
export type ExitCause = 'damage' | 'disk-error' | 'stall' | 'membership' | 'start';

const DISK_ERROR =
  /\b(EIO|ENOSPC|EDQUOT|EROFS)\b|input\/output error|\bi\/o error|no space left|disk (is full|quota exceeded)|read-only file system/i;
const STALL =
  /\bstall|watchdog|\bslow (disk|storage|i\/o|\w*sync)|\b(disk|storage|i\/o|\w*sync|flush|write)\b.*\b(took|timed? ?out|too (long|slow)|hung|unresponsive|stuck|(deadline|timeout) exceeded|exceed\w* (\w+ )?(deadline|timeout|[\d.]+ ?m?s\b))/i;
const CORRUPTION = /corrupt|checksum|\bcrc/i;
const OUT_OF_MEMORY =
  /out[ -]of[ -]memory|cannot allocate memory|bad_alloc|memory allocation of \d+ bytes failed/i;
const LEFT_CLUSTER =
  /\b(lost|no|loss of) (the |its )?(quorum|leadership|lease)\b|\b(quorum|leadership|lease|leader ?election) (was |is )?lost\b|removed from (the )?cluster/i;
const EXITING = /fatal|panic|abort|exit|terminat|shut(ting)? ?down|giving up|caused by|\[cause\]/i;
const CONNECTION_ERROR =
  /\bE(CONN[A-Z]+|PIPE|TIMEDOUT|NOTFOUND|AI_AGAIN|(HOST|NET)UNREACH)\b|conn(ection)? ?(was |is )?(refused|reset|closed|aborted|lost|terminated|not open)|(bad|invalid|terminating|closed network|closed the) connection|(to|not) connect\b|\b(dial|read|write) tcp|broken ?pipe|timed ?out|\btimeout\b|deadline exceeded|EOF\b|no such host|failed to lookup|no route to host|(host|network) ?(is )?unreachable|code = Unavailable|kind: Closed|database system is |\bLOADING Redis/i;

export function isDeliberate(
  { text, nature, context = [] }: PanicReport,
  cause: ExitCause | null,
  isApplication: boolean,
): boolean {
  const says = (pattern: RegExp): boolean => [text, ...context].some((line) => pattern.test(line));
  // Damaged data can crash a server in any way, for example through a mapped file.
  if (cause === 'damage' || says(OUT_OF_MEMORY)) return true;
  if (DISK_ERROR.test(text) || (cause === 'disk-error' && says(DISK_ERROR))) return true;
  // Servers also log these events routinely, so the line must announce the exit. It then excuses even
  // SIGSEGV, of which the first process of a container dies if it calls abort().
  const reasons = context.filter((line) => EXITING.test(line));
  if (reasons.some((line) => DISK_ERROR.test(line) || LEFT_CLUSTER.test(line))) return true;
  // A stall also provokes the failed assertions of a protocol, so the node must name it as its reason.
  // A routine warning about a slow sync is no reason, even as the last line.
  const alarms = context.slice(-1).filter((line) => /watchdog/i.test(line));
  const namesStall = [text, ...reasons, ...alarms].some((line) => STALL.test(line));
  if (cause === 'stall' && nature !== 'defect' && namesStall) return true;
  switch (nature) {
    case 'defect':
      return false;
    case 'exception':
      // The recovery check covers the uncaught exceptions of an application.
      return isApplication || cause === 'start';
    case 'assertion':
      return cause === 'disk-error' || cause === 'start';
    case 'abort':
      return (
        (cause !== null && cause !== 'stall') ||
        says(DISK_ERROR) ||
        says(LEFT_CLUSTER) ||
        (isApplication && says(CONNECTION_ERROR))
      );
  }
}

/** Whether a line that matches a declared pattern only reports an injected disk fault. */
export function reportsDiskFault(line: string, cause: ExitCause | null): boolean {
  if (cause === 'damage' && CORRUPTION.test(line)) return true;
  return (cause === 'damage' || cause === 'disk-error') && DISK_ERROR.test(line);
}

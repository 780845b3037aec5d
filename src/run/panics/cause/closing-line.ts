// Recognises the lines with which a program announces its end, such as "Exiting JVM with code 1".
// They are the same for every cause, so they must not name a failure.

import { servers } from '../../../registry/servers.ts';
import { messageOf } from './log-line.ts';

const DECLARED = servers.flatMap(({ logs }) => logs?.closing ?? []);

const ENDING =
  /\b(exit|abort|stop|shut|terminat|quit|halt|died|crash|giving up|start|boot|launch|fatal|continue|proceed)/i;
/** A message that has only these words names no cause. */
const EMPTY_WORD = new RegExp(
  `^(${[
    'exit(s|ed|ing)?|abort(s|ed|ing)?|stop(s|ped|ping)?|shut(s|ting|down)?|down|terminat(es?|ed|ing)',
    'quit(ting)?|halt(ed|ing)?|died|crash(ed)?|giving|up|start(ing|up)?|boot(ing)?|launch|run(ning)?',
    'continue|proceed|initiali[sz](e|ation)|fail(ed|ure)?|errors?|err|ftl|fatal|critical|severe',
    "exception|unable|cannot|can't|could|did|not|unexpected(ly)?|(ab)?normally|unrecoverable",
    'server|service|process|program|application|app|node|daemon|agent|worker|main|jvm|command',
    'code|status|non|zero|see|check|logs?|details|more|information|previous|earlier|above',
    'encountered|occurred|now|immediately|please|an?|the|is|has|was|will|be|with|due|to|because',
    'of|on|in|at|for|during|while|after|and',
  ].join('|')})$`,
  'i',
);
/** The program's name, as in "Kestrel exited" and "failed to start Kestrel". */
const PROGRAM =
  /(?<![\w-])[\w-]+ (?=(server |is |has |will )?(exit|stop|shut|terminat|died|did not|failed to start))|(?<=\b(start|starting|stopping|shutting down) )[\w-]+/gi;
/** A failed operation without a reason. It captures the object. */
const BARE_FAILURE =
  /\b(?:could ?n[o']t|can(?:no|')t|unable to|failed to) \w+ (?:the )?([a-z]+)\.?$/i;
/** A failed call with only a code, which it captures. */
const CODED_FAILURE = /\bfailed[.!]? (\(-?\d+\))\.?$/;
const LOG_PATH = /(?<=\blogs? (at|in) )\S+/;

export function isClosingLine(line: string): boolean {
  if (DECLARED.some((pattern) => pattern.test(line))) return true;
  const message = messageOf(line);
  if (!ENDING.test(message)) return false;
  const hasNoCause = (text: string): boolean =>
    (text.match(/\b[a-z][\w']+/gi) ?? []).every((word) => EMPTY_WORD.test(word));
  const text = message.replace(LOG_PATH, '');
  return hasNoCause(text) || hasNoCause(text.replace(PROGRAM, ''));
}

/** Whether the line only passes on the previous error, as "Couldn't open database" may. */
export function restates(line: string, previous: string): boolean {
  const code = CODED_FAILURE.exec(line)?.[1];
  if (code !== undefined) return previous.includes(code);
  const object = BARE_FAILURE.exec(line)?.[1];
  return object !== undefined && previous.split(/\W/).includes(object);
}

// Finds the error that explains a crash among the last lines of a log. It is rarely the last line:
// stack traces, usage texts and the messages of wrappers such as npm follow it.

import { stripVTControlCharacters } from 'node:util';

/** How many messages may follow the error. Stack traces do not count. */
const MESSAGES_MAX = 40;
/** A fatal error takes precedence over this many later messages, which report its consequences. */
export const CONSEQUENCES_MAX = 5;

const ERROR_WORD =
  /\b(error|exception|fatal|fault|panic|failed|failure|cannot|can't|could not|unable to|invalid|not (defined|found|permitted)|denied|refused|no such|out of memory)\b/i;
const ERROR_CLASS = /\w(Error|Exception)\b/;
const FATAL = /\b(FATAL|PANIC|CRITICAL)\b|^(panic|fatal error): |\[(F|emerg)\]|level\W{1,3}fatal\b/;
const STACK_FRAME = /^\s+(at |from |File "|\d+: |\/|\.\.\. \d+ )/;
const GO_FRAME = /^(goroutine \d+ |created by |\[signal |(?=.*\)$)[\w./*()[\]-]+\()/;
const TRAILER =
  /^\s*(Node\.js v\d|npm (ERR!|error|notice)|error Command failed|ELIFECYCLE|make(\[\d+\])?: \*\*\*|note: |stack backtrace:|[}\]]?$)/;
export const TRACEBACK = 'Traceback (most recent call last):';
const RUBY_EXCEPTION = /^\S+:\d+:in [`'].*\([A-Z][\w:]*\)$/;
const RUST_PANIC = /^thread '.* panicked at /;
/** Node.js prints it below the source line that threw, and above the error. */
const CARET = /^\s*\^+$/;

/** `log` is oldest first. Returns null if no line looks like an error. */
export function findErrorLine(log: readonly string[]): string | null {
  const lines = log.map((line) => stripVTControlCharacters(line).trimEnd()).filter(Boolean);
  const messages = messagesIn(lines);
  const unindented = messages.filter(({ text }) => !/^\s/.test(text));
  return (chooseError(unindented) ?? chooseError(messages))?.text.trim() ?? null;
}

export interface Message {
  /** Of its last line. */
  readonly index: number;
  readonly text: string;
  /** Whether a language runtime printed it as an uncaught error. */
  readonly isUncaught: boolean;
}

/** The lines without stack frames and the trailers of wrappers. */
export function messagesIn(lines: readonly string[]): readonly Message[] {
  const messages: Message[] = [];
  let isInTraceback = false;
  for (const [index, text] of lines.entries()) {
    if ([STACK_FRAME, GO_FRAME, TRAILER].some((pattern) => pattern.test(text))) continue;
    if (isInTraceback && /^\s/.test(text)) continue;
    const previous = lines[index - 1] ?? '';
    // Since Rust 1.73, the message follows the position on a separate line.
    if (RUST_PANIC.test(previous) && previous.endsWith(':')) {
      messages.push({ index, text: `${previous} ${text}`, isUncaught: true });
      continue;
    }
    const isUncaught =
      isInTraceback || CARET.test(previous) || RUBY_EXCEPTION.test(text) || RUST_PANIC.test(text);
    messages.push({ index, text, isUncaught });
    isInTraceback = text === TRACEBACK;
  }
  return messages;
}

export function mentionsError(line: string): boolean {
  return ERROR_WORD.test(line) || ERROR_CLASS.test(line);
}

function chooseError(messages: readonly Message[]): Message | undefined {
  const isFatal = ({ text, isUncaught }: Message): boolean => isUncaught || FATAL.test(text);
  const isError = (message: Message): boolean => isFatal(message) || mentionsError(message.text);
  return (
    messages.slice(-1 - CONSEQUENCES_MAX).findLast(isFatal) ??
    messages.slice(-MESSAGES_MAX).findLast(isError)
  );
}

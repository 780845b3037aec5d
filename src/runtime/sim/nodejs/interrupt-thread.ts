// Ends the program code that a worker is running, but leaves the thread and its real event loop alive.
// Only the inspector can do that: the program could catch an exception.

import { isMainThread } from 'node:worker_threads';
import { UNWIND_KEY } from './protocol.ts';

/** The inspector stays connected until `wait` resolves. */
export async function interruptThread<Result>(
  threadId: number,
  wait: () => Promise<Result>,
): Promise<Result> {
  const session = new (await import('node:inspector')).Session();
  if (isMainThread) session.connect();
  else session.connectToMainThread();
  const send = (sessionId: string, method: string, params = {}): void => {
    const message = JSON.stringify({ id: 1, method, params });
    session.post('NodeWorker.sendMessageToWorker', { sessionId, message });
  };
  session.on('NodeWorker.attachedToWorker', ({ params: { sessionId, workerInfo } }) => {
    if (workerInfo.title.startsWith(`[worker ${threadId}]`))
      send(sessionId, 'Runtime.evaluate', { expression: `process[Symbol.for('${UNWIND_KEY}')]()` });
  });
  session.on('NodeWorker.receivedMessageFromWorker', ({ params: { sessionId, message } }) => {
    // In an idle thread, the termination would hit the next callback of an add-on.
    const isInProgram = JSON.parse(message).result?.result?.value === true;
    if (isInProgram) send(sessionId, 'Runtime.terminateExecution');
  });
  session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
  return wait().finally(() => session.disconnect());
}

// The table of the faults at calls (docs/reference/sweep-faults.md).

import type { CallEffect } from '../../../../faults/vocabulary/call-faults.ts';
import type { PointEffect } from '../../../../faults/vocabulary/point.ts';
import { CLIENT, type ReplacedStatus } from '../../../../runtime/abilities/points.ts';
import { type CallFault, injectError, isAfterStart, isFromService } from './call-fault.ts';
import { calleeCrash } from './callee-crash.ts';
import { lateRequest, slowCall } from './delayed-request.ts';
import { earlyRetry } from './early-retry.ts';
import { idleDrop } from './idle-drop.ts';
import { lateReply } from './late-reply.ts';
import { outage, readOnly } from './link-faults.ts';
import { repeated } from './repeated.ts';

/**
 * How long the callee may take for the rest of a pipeline. It only bounds the wait for a request
 * that blocks.
 */
const PIPELINE_MS = 1_000;
/** Time for the next request of a pipeline to reach the gate. */
const NEXT_REQUEST_MS = 20;

const callFaults: Readonly<Record<CallEffect, CallFault>> = {
  'lost-request': {
    at: 'request',
    isPossible: () => true,
    perform({ call, tracked }) {
      call.reset();
      tracked.finish(null);
    },
  },
  // Without a reply, the connection breaks just after the delivery.
  'lost-reply': { at: 'reply', isPossible: () => true, perform: ({ call }) => call.reset() },
  error: {
    at: 'request',
    isPossible: ({ call }) => call.canFail,
    perform(fault) {
      injectError(fault, fault.call);
      fault.tracked.finish(null);
    },
  },
  'clean-close': {
    at: 'reply',
    isPossible: (site) => isFromService(site) && site.call.hasReply,
    perform: ({ call }) => call.close(),
  },
  'error-500': errorAfterEffect(500),
  'error-504': errorAfterEffect(504),
  'partial-reply': {
    at: 'reply',
    isExtended: true,
    isPossible: (site) => isFromService(site) && site.call.hasReply && site.call.isPipelined,
    async perform({ call, connections, load }) {
      const { pending } = connections.of(call);
      await load.wait(NEXT_REQUEST_MS);
      await load.until(() => pending.size === 0, PIPELINE_MS);
      call.close();
    },
  },
  hold: {
    at: 'request',
    isPossible: ({ tracked }) => isAfterStart(tracked),
    async perform({ call, tracked, load }) {
      await load.race(tracked.strand.origin);
      call.send(false, tracked.finish);
    },
  },
  'early-retry': earlyRetry,
  'idle-drop': idleDrop,
  'repeated-loss': repeated('reset'),
  'repeated-error': repeated('fail'),
  'late-reply': lateReply,
  'read-only': readOnly,
  outage,
  kill: {
    at: 'reply',
    isPossible: ({ call }) => call.from !== CLIENT,
    perform: ({ crash }) => crash(),
  },
  'callee-kill': calleeCrash(),
  'callee-power': calleeCrash('lost'),
  'late-request': lateRequest,
  // A lease or a recovery job may have any limit below the timeout, and a longer delay may abort the call
  // by another one. The longest delay leaves time for the call itself.
  'slow-long': slowCall(0.85),
  'slow-medium': slowCall(0.5),
  'slow-short': slowCall(0.2),
};

/** `effect` must be one of `effectsByKind.calls`. */
export function callFault(effect: PointEffect): CallFault {
  return callFaults[effect as CallEffect];
}

function errorAfterEffect(status: ReplacedStatus): CallFault {
  return {
    at: 'reply',
    isPossible: (site) => isFromService(site) && site.call.protocol === 'http',
    perform: ({ call }) => call.close(status),
  };
}

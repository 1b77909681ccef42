import { serverInstanceName } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';

/** Returns whether an event reports that a server has been restarted with an empty disk. */
export function isDiskLoss(event: TraceEvent): boolean {
  return event.type === 'started' && event.isDiskLost === true && event.instance === serverInstanceName;
}

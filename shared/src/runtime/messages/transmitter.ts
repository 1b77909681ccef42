import type { InstanceName, NodeId } from '../../core/index.js';
import type { RunServices } from '../run-services.js';
import type { MessageFrame } from './inbound.js';
import { formatMessageId } from './message-id.js';

/**
 * The last stage of the outbound path: frames a message, applies the sender's network faults and sends it.
 */
export class Transmitter {
  private readonly context: RunServices;

  constructor(context: RunServices) {
    this.context = context;
  }

  /** Sends a message from the local process `name` to the process `target` on node `to`. */
  transmit(name: InstanceName, to: NodeId, target: InstanceName, message: unknown): void {
    const { runtime, spec, links, trace, onFaultHits, lost } = this.context;
    const { self, recorder } = runtime;
    const frame: MessageFrame = {
      kind: 'message',
      run: spec.run,
      from: name,
      to: target,
      message: recorder.nextMessageNumber(),
      incarnation: runtime.incarnation,
      clock: recorder.tick(),
      body: message,
    };
    const bytes = runtime.encode(frame);
    const id = formatMessageId(self, frame);
    if (runtime.tracing) {
      const info = spec.protocol.describe(message);
      trace(name, { type: 'sent', message: id, to, info, bytes: bytes.length });
    }
    const { copies, hits, lostTo } = links.applyOnSend(to);
    onFaultHits(name, id, hits);
    if (lostTo === 'cut' || lostTo === 'drop') return lost(name, id, self, to, lostTo);
    for (let copy = 0; copy < copies; copy++) {
      if (!runtime.ports.network.send(to, bytes, 'protocol')) lost(name, id, self, to, 'no-link');
    }
  }

  /** Records in the trace that an outgoing message was dropped because a queue was full. */
  traceOverflow(name: InstanceName, to: NodeId): void {
    const { self, incarnation, recorder } = this.context.runtime;
    const id = formatMessageId(self, { incarnation, message: recorder.nextMessageNumber() });
    this.context.lost(name, id, self, to, 'overflow');
  }
}

import {
  type DeliveredBroadcast,
  type InstanceName,
  isDeliveredBroadcast,
  isRecoveredDeliveries,
  type NodeId,
  serverInstanceName,
} from '../../core/index.js';
import type { MessageLossReason, TraceEventBody } from '../../trace/index.js';
import type { RuntimeContext } from '../context.js';
import type { ProcessTraceHooks } from '../instance-context.js';
import type { AppliedFault } from '../links/faulty-links.js';
import type { RunSpec } from '../run-spec.js';
import { CommandReporter } from './command-reporter.js';
import { toDeliveryEvent } from './delivery-event.js';
import { ProposalReporter } from './proposal-reporter.js';
import { RecentCommands } from './recent-commands.js';

type CutLinks = Extract<TraceEventBody, { type: 'cuts' }>['links'];

/** Writes one run's events to the node's trace, and buffers the commands that the UI shows. */
export class RunTracer {
  readonly recent = new RecentCommands();
  private readonly commandReporter = new CommandReporter();
  private readonly proposalReporter = new ProposalReporter();
  private readonly spec: RunSpec;
  private readonly runtime: RuntimeContext;

  constructor(spec: RunSpec, runtime: RuntimeContext) {
    this.spec = spec;
    this.runtime = runtime;
  }

  readonly trace = (name: InstanceName, body: TraceEventBody): void => {
    const { run, protocol } = this.spec;
    const isReport = body.type === 'note' && protocol.invariants.evidenceNotes?.includes(body.code) === true;
    this.runtime.trace(run, name, isReport ? { ...body, isReport } : body);
  };

  readonly lost = (
    name: InstanceName,
    message: string,
    from: NodeId,
    to: NodeId,
    reason: MessageLossReason,
  ): void => this.trace(name, { type: 'lost', message, from, to, reason });

  readonly onFaultHits = (name: InstanceName, message: string, hits: readonly AppliedFault[]): void => {
    for (const { by, fault } of hits) this.trace(name, { type: 'faultApplied', message, by, fault });
  };

  /** Returns the callbacks through which one process reports to the trace. */
  hooksFor(name: InstanceName): ProcessTraceHooks {
    const { protocol } = this.spec;
    return {
      tracing: this.runtime.tracing,
      trace: (body) => this.trace(name, body),
      committed: (entries) => this.recent.commit(entries),
      entryIn: name === serverInstanceName ? (protocol.entryIn ?? null) : null,
      reportEntries: (entries) => this.commandReporter.add(entries),
      onDiskWrite: (ops) => {
        if (name === serverInstanceName) this.proposalReporter.add(protocol.proposalsIn?.(ops) ?? []);
      },
    };
  }

  /** Traces the cut links if they have changed. */
  traceCuts(before: CutLinks, links: CutLinks): void {
    if (links.join() !== before.join()) this.trace(serverInstanceName, { type: 'cuts', links });
  }

  /** Traces the broadcasts, if any, that a process's output delivers. */
  traceDeliveries(name: InstanceName, output: unknown): void {
    const traceDelivery = (delivery: DeliveredBroadcast, isRecovered: boolean): void => {
      this.trace(name, toDeliveryEvent(delivery, isRecovered));
      this.recent.deliver(delivery);
    };
    if (isDeliveredBroadcast(output)) traceDelivery(output, false);
    else if (isRecoveredDeliveries(output))
      for (const delivery of output.deliveries) traceDelivery(delivery, true);
  }

  /** Traces the buffered log entries and proposals. */
  flush(): void {
    const written = this.commandReporter.takeEvent();
    if (written !== null) this.trace(serverInstanceName, written);
    for (const proposed of this.proposalReporter.takeEvents()) this.trace(serverInstanceName, proposed);
  }
}

import { listTraceInvariants } from '@quorate/checkers/registry';
import { TraceInvariantChecker } from '@quorate/checkers/traces';
import { encodeOperation } from '@quorate/runtime/store';
import { VirtualCluster } from '@quorate/simulator/cluster/virtual-cluster.js';
import { MessageRouter } from '@quorate/simulator/scripted/message-router.js';
import { simulatedProtocols } from '@quorate/simulator/simulated.js';
import { type Command, type CommandResult, decodeResult, isReadCommand } from '../commands/index.js';
import { type NodeId, serverInstanceName } from '../core/index.js';
import { encodeValue } from '../encoding/index.js';
import type { ProtocolName } from '../manifest.js';

const run = 'textbook';

/** Options for Raft without extensions or bookkeeping entries. Elections start only through `elect`. */
export const manualRaft = {
  leaderNoOp: 'on-demand',
  electionTimeoutMinMs: 60_000,
  electionTimeoutMaxMs: 60_000,
};

/**
 * A cluster of the nodes `a` to `e` that keeps running after a violation, and checks its trace as a tab does.
 * A string such as `ab` stands for a set of nodes.
 */
export class TextbookCluster extends VirtualCluster<MessageRouter> {
  private readonly checker: TraceInvariantChecker;

  constructor(name: ProtocolName, options: object, voters = 'abc') {
    const protocol = simulatedProtocols[name];
    const protocolOptions = protocol.parseOptions(options);
    const checker = new TraceInvariantChecker(listTraceInvariants(name, protocolOptions), true);
    super({
      run,
      protocol,
      protocolOptions,
      nodes: [...'abcde'],
      voters: [...voters],
      servers: [...voters],
      seed: 1,
      createNetwork: (context) => new MessageRouter(context, protocol),
      flushMs: () => 1,
      onTrace: (events) => {
        for (const event of events) checker.add(event, event.wallMs);
      },
    });
    this.checker = checker;
    for (const node of this.nodes) node.start();
    this.wait(2_000);
  }

  /** The invariants that the trace shows to be violated, followed by any failed assertion. */
  get violated(): readonly string[] {
    const shown = this.checker.verdict(new Set()).invariants.filter(({ verdict }) => verdict === 'violated');
    const failed = this.monitor.violations.filter(({ invariant }) => invariant === 'node-assertion');
    return [...shown.map(({ invariant }) => invariant), ...failed.map(({ reason }) => reason)];
  }

  wait(ms = 200): void {
    this.scheduler.schedule(ms, () => undefined);
    this.runUntil(this.scheduler.nowMs + ms, () => false);
  }

  /** Cuts every link that does not lie within one of the groups. */
  partition(...groups: string[]): void {
    const links = this.nodes.flatMap(({ id: from }) => this.nodes.map(({ id: to }) => ({ from, to })));
    const cut = links.filter(
      ({ from, to }) => from !== to && !groups.some((group) => group.includes(from) && group.includes(to)),
    );
    this.setFaults(cut.map((link) => ({ id: link.from + link.to, fault: { kind: 'cut', ...link } })));
  }

  /** Holds the nodes' messages of one kind, or of all kinds, and returns a function that releases them. */
  hold(kind: string | null, from: string): () => void {
    const filter = { kinds: kind === null ? [] : [kind], from: [...from], to: null };
    this.network.hold(filter);
    return () => this.network.release(filter);
  }

  /** Restarts a node, which also ends its client's retries. */
  restart(id: NodeId): void {
    this.crash(this.node(id));
    this.node(id).start();
    this.wait();
  }

  /** Makes a node a candidate twice, because the votes of its next term may already be cast. */
  elect(id: NodeId): void {
    for (let attempt = 0; attempt < 2; attempt++) {
      this.node(id).runtime?.run(run)?.instance(serverInstanceName)?.fireTimer('election');
      this.wait();
    }
  }

  /** Submits a command, and returns its result if that arrives within `waitMs`. */
  submit(id: NodeId, command: Command, waitMs = 200): CommandResult | null {
    let result: CommandResult | null = null;
    this.node(id).request(
      isReadCommand(command) ? 'read' : 'propose',
      encodeOperation(command),
      run,
      (answer) => {
        if (answer.ok) result = decodeResult(answer.result);
      },
      { mayBatch: true },
    );
    this.wait(waitMs);
    return result;
  }

  put(id: NodeId, value: string, waitMs?: number): CommandResult | null {
    return this.submit(id, { op: 'put', path: '/lunch', value }, waitMs);
  }

  propose(id: NodeId, value: string): void {
    this.node(id).request('propose', encodeValue(value), run, () => undefined);
    this.wait();
  }

  reconfigure(id: NodeId, voters: string): void {
    for (const voter of voters) this.addServer(voter);
    this.node(id).control({ kind: 'reconfigure', voters: [...voters] }, run, () => undefined);
    this.wait();
  }
}

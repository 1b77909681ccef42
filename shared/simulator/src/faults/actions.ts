import type { NodeId } from '@quorate/protocols/core';
import type { DirectedLink, PartitionShape } from './partitions.js';

/** A single fault injected by the nemesis. Times are in simulated ms. A lasting fault ends after `forMs`. */
export type InjectedFault =
  | {
      readonly type: 'cut';
      readonly shape: PartitionShape;
      readonly links: readonly DirectedLink[];
      readonly forMs: number;
    }
  /** Isolates the current leader, which may continue to act as leader for a while. */
  | { readonly type: 'cut-leader'; readonly forMs: number }
  /**
   * Asks the leader to transfer leadership to `to`, or to the next node if `to` is the leader. Isolates the
   * old leader as soon as its successor starts a new epoch.
   */
  | { readonly type: 'transfer-leadership'; readonly to: NodeId; readonly forMs: number }
  /** The link buffers all messages and then delivers them at once. */
  | { readonly type: 'clog'; readonly from: NodeId; readonly to: NodeId; readonly forMs: number }
  /**
   * Crashes a node. Its first `survivingWrites` pending disk writes survive the crash without having been
   * acknowledged.
   */
  | {
      readonly type: 'crash';
      readonly node: NodeId;
      readonly survivingWrites: number;
      readonly downMs: number;
    }
  /**
   * The next flush fails after `survivingWrites` writes. The node then crashes and stays down for `downMs`.
   */
  | {
      readonly type: 'fail-write';
      readonly node: NodeId;
      readonly survivingWrites: number;
      readonly downMs: number;
    }
  /** No write reaches the disk until the stall ends. */
  | { readonly type: 'stall-disk'; readonly node: NodeId; readonly forMs: number }
  /**
   * Makes the node's clock run at `rate` (1 is correct). If the node restarts during the fault, its clock
   * starts `offsetMs` ahead.
   */
  | {
      readonly type: 'drift-clock';
      readonly node: NodeId;
      readonly rate: number;
      readonly offsetMs: number;
      readonly forMs: number;
    }
  | { readonly type: 'jump-clock'; readonly node: NodeId; readonly byMs: number }
  /** Pauses a single node: its protocol clock stops and its incoming messages wait. */
  | { readonly type: 'pause'; readonly node: NodeId; readonly forMs: number }
  /** The node handles its events in bursts, once every `everyMs`, like a hidden tab. */
  | { readonly type: 'throttle'; readonly node: NodeId; readonly everyMs: number; readonly forMs: number }
  /** The node runs nothing while its clock continues, then handles everything that has accumulated. */
  | { readonly type: 'freeze'; readonly node: NodeId; readonly forMs: number }
  /**
   * Puts a node's machine to sleep, like a closed laptop. Its monotonic clock stops while its wall clock
   * advances. Its network returns `offlineMs` after it wakes. A null node means the current leader.
   */
  | {
      readonly type: 'sleep';
      readonly node: NodeId | null;
      readonly forMs: number;
      readonly offlineMs: number;
    }
  /**
   * Changes the cluster's speed, pauses it or stops it for `forMs`. Some nodes, chosen by `seed`, receive the
   * command late or never; see `PlaybackFaultInjector`.
   */
  | {
      readonly type: 'control';
      readonly command: 'speed' | 'pause' | 'stop';
      /** For a `speed` command, the new rate of cluster time as a fraction of real time. */
      readonly speed: number;
      readonly forMs: number;
      readonly seed: number;
    }
  /**
   * Lengthens or shortens some nodes' timeouts, as a tab does when its round trips change. A node keeps them until
   * it restarts. If `cutLeaderMs` is above 0, the leader is isolated before it can announce the change.
   */
  | {
      readonly type: 'tune-timeouts';
      readonly at: 'all' | 'leader' | 'followers';
      /** The argument of `Run#setMinTimeout`. With 0, the options' timeouts apply again. */
      readonly minTimeoutMs: number;
      readonly cutLeaderMs: number;
    }
  /** Permanently removes the node and its disk. A node that has lost its state must not rejoin. */
  | { readonly type: 'lose-disk'; readonly node: NodeId }
  /** The node crashes and is never restarted. */
  | { readonly type: 'leave-down'; readonly node: NodeId }
  /**
   * Starts a fault-free period in which one quorum must answer test requests. `seed` selects the quorum, and
   * the links outside it that are cut.
   */
  | { readonly type: 'stable-period'; readonly seed: number };

/** A scheduled fault. Its `id`, such as `crashes-3`, can be used to include it in a run or exclude it. */
export type ScheduledFault = { readonly id: string; readonly atMs: number; readonly fault: InjectedFault };

/** Formats a fault action as one human-readable line. */
export function formatScheduledFault({ id, fault }: ScheduledFault): string {
  return `${id}: ${formatFault(fault)}`;
}

function formatFault(fault: InjectedFault): string {
  switch (fault.type) {
    case 'cut': {
      const links = fault.links.map(([from, to]) => `${from}>${to}`).join(' ');
      return `cut (${fault.shape}) ${links} for ${ms(fault.forMs)}`;
    }
    case 'cut-leader':
      return `isolate the leader for ${ms(fault.forMs)}`;
    case 'transfer-leadership':
      return `transfer leadership to ${fault.to} and isolate the old leader for ${ms(fault.forMs)}`;
    case 'clog':
      return `clog ${fault.from}>${fault.to} for ${ms(fault.forMs)}`;
    case 'crash':
      return `crash ${fault.node}${surviving(fault)}, down for ${ms(fault.downMs)}`;
    case 'fail-write':
      return `fail the next write of ${fault.node}${surviving(fault)}, down for ${ms(fault.downMs)}`;
    case 'stall-disk':
      return `stall the disk of ${fault.node} for ${ms(fault.forMs)}`;
    case 'drift-clock':
      return `run the clock of ${fault.node} at rate ${fault.rate.toFixed(3)}, ${ms(fault.offsetMs)} ahead, for ${ms(fault.forMs)}`;
    case 'jump-clock':
      return `move the clock of ${fault.node} forward by ${ms(fault.byMs)}`;
    case 'throttle':
      return `throttle ${fault.node} to one turn in ${ms(fault.everyMs)} for ${ms(fault.forMs)}`;
    case 'sleep':
      return `put ${fault.node ?? 'the leader'} to sleep for ${ms(fault.forMs)}, offline for ${ms(fault.offlineMs)} more`;
    case 'pause':
    case 'freeze':
      return `${fault.type} ${fault.node} for ${ms(fault.forMs)}`;
    case 'control': {
      const command =
        fault.command === 'speed' ? `set the speed to ${fault.speed}` : `${fault.command} the run`;
      return `${command} for ${ms(fault.forMs)}; some nodes may miss it`;
    }
    case 'tune-timeouts': {
      const cut = fault.cutLeaderMs > 0 ? `, and isolate the leader for ${ms(fault.cutLeaderMs)}` : '';
      return `set the minimum timeout to ${ms(fault.minTimeoutMs)} (${fault.at})${cut}`;
    }
    case 'lose-disk':
      return `lose the disk of ${fault.node} permanently`;
    case 'leave-down':
      return `crash ${fault.node} permanently`;
    case 'stable-period':
      return 'start a stable period for a quorum';
  }
}

function surviving({ survivingWrites }: { readonly survivingWrites: number }): string {
  return survivingWrites === 0 ? '' : `, up to ${survivingWrites} unsynced writes survive`;
}

function ms(time: number): string {
  return `${time.toFixed(time < 10 ? 1 : 0)} ms`;
}

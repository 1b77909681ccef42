import type { NodeId } from '../core/index.js';
import type { LinkName, PartitionShape } from './partitions.js';

/** A single fault injected by the nemesis. Times are in simulated ms. A lasting fault ends after `forMs`. */
export type FaultDeed =
  | {
      readonly type: 'cut';
      readonly shape: PartitionShape;
      readonly links: readonly LinkName[];
      readonly forMs: number;
    }
  /** Isolates the current leader, which may continue to act as leader for a while. */
  | { readonly type: 'cut-leader'; readonly forMs: number }
  /**
   * Asks the current leader to transfer leadership to `to` (or to the next node, if `to` leads), and isolates
   * it as soon as the successor starts a new epoch.
   */
  | { readonly type: 'hand-over'; readonly to: NodeId; readonly forMs: number }
  /** The link buffers all messages and then delivers them at once. */
  | { readonly type: 'clog'; readonly from: NodeId; readonly to: NodeId; readonly forMs: number }
  /** The first `survivingWrites` pending writes survive the crash without having been acknowledged. */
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
  /** The node's clock runs at `rate` (1 is correct), and later incarnations start `offsetMs` ahead. */
  | {
      readonly type: 'drift-clock';
      readonly node: NodeId;
      readonly rate: number;
      readonly offsetMs: number;
      readonly forMs: number;
    }
  | { readonly type: 'jump-clock'; readonly node: NodeId; readonly byMs: number }
  /** Pauses this node only: its cluster time stops and its messages wait. */
  | { readonly type: 'pause'; readonly node: NodeId; readonly forMs: number }
  /** The node handles its events in bursts, once every `everyMs`, like a hidden tab. */
  | { readonly type: 'throttle'; readonly node: NodeId; readonly everyMs: number; readonly forMs: number }
  /** The node runs nothing while its clock continues, then handles everything that has accumulated. */
  | { readonly type: 'freeze'; readonly node: NodeId; readonly forMs: number }
  /**
   * Like `freeze`, but the monotonic clock stops and only the date advances. The network returns `offlineMs`
   * after waking. A null node means the current leader.
   */
  | {
      readonly type: 'sleep';
      readonly node: NodeId | null;
      readonly forMs: number;
      readonly offlineMs: number;
    }
  /** A command to all nodes, reverted after `forMs`. `seed` decides which nodes receive each of the two late or never; see `Controls`. */
  | {
      readonly type: 'control';
      readonly command: 'speed' | 'pause' | 'stop';
      /** The fraction of real time that a `speed` command sets. */
      readonly speed: number;
      readonly forMs: number;
      readonly seed: number;
    }
  /** Permanently removes the node and its disk. A node that has lost its state must not rejoin. */
  | { readonly type: 'lose-disk'; readonly node: NodeId }
  /** The node crashes and is never restarted. */
  | { readonly type: 'leave-down'; readonly node: NodeId }
  /**
   * Starts a stable period, in which a quorum runs without faults until it has answered. `seed` selects its
   * members and the links cut around them.
   */
  | { readonly type: 'lull'; readonly seed: number };

/** A scheduled fault. Its `id`, such as `crashes-3`, can be used to include it in a run or exclude it. */
export type FaultAction = { readonly id: string; readonly atMs: number; readonly deed: FaultDeed };

/** Formats a fault action as one human-readable line. */
export function actionText({ id, deed }: FaultAction): string {
  return `${id}: ${deedText(deed)}`;
}

function deedText(deed: FaultDeed): string {
  switch (deed.type) {
    case 'cut': {
      const links = deed.links.map(([from, to]) => `${from}>${to}`).join(' ');
      return `cut (${deed.shape}) ${links} for ${ms(deed.forMs)}`;
    }
    case 'cut-leader':
      return `isolate the leader for ${ms(deed.forMs)}`;
    case 'hand-over':
      return `transfer leadership to ${deed.to} and isolate the old leader for ${ms(deed.forMs)}`;
    case 'clog':
      return `clog ${deed.from}>${deed.to} for ${ms(deed.forMs)}`;
    case 'crash':
      return `crash ${deed.node}${surviving(deed)}, down for ${ms(deed.downMs)}`;
    case 'fail-write':
      return `fail the next write of ${deed.node}${surviving(deed)}, down for ${ms(deed.downMs)}`;
    case 'stall-disk':
      return `stall the disk of ${deed.node} for ${ms(deed.forMs)}`;
    case 'drift-clock':
      return `run the clock of ${deed.node} at rate ${deed.rate.toFixed(3)}, ${ms(deed.offsetMs)} ahead, for ${ms(deed.forMs)}`;
    case 'jump-clock':
      return `move the clock of ${deed.node} forward by ${ms(deed.byMs)}`;
    case 'throttle':
      return `throttle ${deed.node} to one turn in ${ms(deed.everyMs)} for ${ms(deed.forMs)}`;
    case 'sleep':
      return `put ${deed.node ?? 'the leader'} to sleep for ${ms(deed.forMs)}, offline for ${ms(deed.offlineMs)} more`;
    case 'pause':
    case 'freeze':
      return `${deed.type} ${deed.node} for ${ms(deed.forMs)}`;
    case 'control': {
      const command = deed.command === 'speed' ? `set the speed to ${deed.speed}` : `${deed.command} the run`;
      return `${command} for ${ms(deed.forMs)}; some nodes may miss it`;
    }
    case 'lose-disk':
      return `lose the disk of ${deed.node} permanently`;
    case 'leave-down':
      return `crash ${deed.node} permanently`;
    case 'lull':
      return 'start a stable period for a quorum';
  }
}

function surviving({ survivingWrites }: { readonly survivingWrites: number }): string {
  return survivingWrites === 0 ? '' : `, up to ${survivingWrites} unsynced writes survive`;
}

function ms(time: number): string {
  return `${time.toFixed(time < 10 ? 1 : 0)} ms`;
}

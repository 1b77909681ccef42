import type { ByzantineBehaviourName, ByzantineStrategy } from '@quorate/shared/faults';
import { findManifest } from '@quorate/shared/manifest';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { ByzantineNodeInfo } from '../../api/types.js';
import {
  type Cluster,
  canControl,
  getProtocolKind,
  getRunId,
  isRunActive,
  requireControl,
} from '../../cluster/cluster.js';
import { type Action, ActionButton, controlRun } from '../../screens/actions/action.js';
import { faultsText } from '../../screens/cluster/inspector/text.js';
import type { ClusterMember } from '../../screens/members.js';
import { byzantineStateText } from '../../screens/text.js';
import { type Stores, useCluster, useStores } from '../../stores/index.js';
import { canManageRoom, getRoomInfo } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { useIsNarrow } from '../../ui/hooks/useIsNarrow.js';
import { getByzantineStrategyChoices } from './byzantine-strategies.js';
import { byzantineText } from './text.js';
import './byzantine.css';

/** Returns whether the user may make any node Byzantine. In a room, only the host and co-hosts may. */
function canMakeAnyNodeByzantine({ cluster, room }: Stores<'cluster' | 'room'>): boolean {
  return room === null ? canControl(cluster) : canManageRoom(room);
}

/** Returns whether the user may make their own node Byzantine. */
export function canMakeOwnNodeByzantine(stores: Stores<'cluster' | 'room'>): boolean {
  return canMakeAnyNodeByzantine(stores) || getRoomInfo(stores.room)?.studentPermissions !== 'nothing';
}

/**
 * The controls that make a node Byzantine. The node's own user, the room's host and co-hosts can use them.
 * They start collapsed, so that a projected screen does not reveal which nodes are secretly Byzantine.
 */
export function ByzantineControls({ member }: { readonly member: ClusterMember }) {
  const stores = useStores();
  const { cluster, connection } = stores;
  const [isOpen, setOpen] = useState(false);
  const ref = useRef<HTMLDivElement>(null);
  // Scroll the panel into view, or it would seem not to open when it is below the window's edge.
  useEffect(() => {
    if (isOpen) ref.current?.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  const text = byzantineText.value;
  const canManage = canMakeAnyNodeByzantine(stores);
  if (!isRunActive(cluster) || (!member.isSelf && !canManage)) return null;
  return (
    <div class="byzantine-controls" ref={ref}>
      <div class="buttons">
        <Button pressed={isOpen} onClick={() => setOpen(!isOpen)}>
          {connection !== null ? text.makeByzantineInClass : text.makeByzantine}
        </Button>
      </div>
      {isOpen && (
        <StrategyChoices member={member} disabledReason={findDisabledReason(stores, member, canManage)} />
      )}
    </div>
  );
}

/**
 * Lists the Byzantine strategies. The status text comes after the checkboxes, so that they do not move when
 * it changes.
 */
function StrategyChoices(props: { readonly member: ClusterMember; readonly disabledReason: string | null }) {
  const { cluster, room } = useStores();
  const text = byzantineText.value;
  const { member, disabledReason } = props;
  const behaviours = byzantineBehavioursOf(cluster, member).filter(({ ended }) => !ended);
  const { featured, others } = getByzantineStrategyChoices(
    findManifest(cluster.status.value.protocol ?? '')?.mutator,
  );
  const isOn = (strategy: ByzantineStrategy): boolean =>
    behaviours.some((behaviour) => behaviour.strategy === strategy);
  const isPhone = useIsNarrow();
  const [isAll] = useState(others.some(isOn));
  const renderStrategy = (strategy: ByzantineStrategy) => (
    <StrategyCheckbox
      key={strategy}
      member={member}
      strategy={strategy}
      isOn={isOn(strategy)}
      isDisabled={disabledReason !== null}
    />
  );
  return (
    <div class="strategy-list">
      <p class="muted">{disabledReason ?? (room === null ? text.choose : text.chooseInClass)}</p>
      {featured.map(renderStrategy)}
      {others.length > 0 && !isPhone && (
        <details open={isAll}>
          <summary>{text.more(others.length)}</summary>
          {others.map(renderStrategy)}
        </details>
      )}
      <Outcome member={member} disabledReason={disabledReason} behaviours={behaviours} />
    </div>
  );
}

/** A checkbox for one Byzantine strategy, with its description. */
function StrategyCheckbox(props: {
  readonly member: ClusterMember;
  readonly strategy: ByzantineStrategy;
  readonly isOn: boolean;
  readonly isDisabled: boolean;
}) {
  const stores = useStores();
  const { cluster, commands } = stores;
  const text = byzantineText.value;
  const { member, strategy, isOn, isDisabled } = props;
  const node = member.id;
  /**
   * The state that the checkbox shows optimistically after a click, until the cluster reflects the
   * change.
   * `listAtCompletion` is the list of Byzantine nodes when the request completed, or null while it is in progress.
   */
  const [pending, setPending] = useState<{
    readonly isOn: boolean;
    readonly listAtCompletion: readonly ByzantineNodeInfo[] | null;
  } | null>(null);
  const isPending =
    pending !== null &&
    (pending.listAtCompletion === null || pending.listAtCompletion === cluster.byzantineNodes.value);
  const toggle = async (): Promise<void> => {
    setPending({ isOn: !isOn, listAtCompletion: null });
    try {
      if (isOn) await requireControl(cluster).byzantine.remove(node, strategy, getRunId(cluster));
      else await addByzantineStrategy(stores, node, strategy);
      setPending({ isOn: !isOn, listAtCompletion: cluster.byzantineNodes.value });
    } catch (error) {
      setPending(null);
      throw error;
    }
  };
  const does = { log: undefined, custom: undefined, broadcast: text.broadcasts, decision: text.decisions }[
    getProtocolKind(cluster)
  ]?.[strategy];
  return (
    <label class="strategy">
      <input
        type="checkbox"
        checked={isPending ? pending.isOn : isOn}
        disabled={isDisabled}
        onChange={() => commands.act(toggle)}
      />
      <span>
        <strong>{byzantineStateText.value.strategies[strategy].name}</strong>{' '}
        {does ?? byzantineStateText.value.strategies[strategy].text}
      </span>
    </label>
  );
}

/**
 * Shows a node's current Byzantine behaviour and whether it is secret, with buttons to stop the behaviour or
 * announce it to the room.
 */
function Outcome(props: {
  readonly member: ClusterMember;
  readonly disabledReason: string | null;
  readonly behaviours: readonly ByzantineNodeInfo[];
}) {
  const cluster = useCluster();
  const text = byzantineText.value;
  const { member, disabledReason, behaviours } = props;
  const isSuspect = behaviours.length === 0 && suspicion(cluster, member) !== null;
  const isRevealed = behaviours.length > 0 && behaviours.every(({ revealed }) => revealed);
  const nothing = behaviours.length === 0 && !isSuspect ? text.nothingToReveal : null;
  const stop: Action = { ...endByzantineBehaviour(member), disabledReason: () => disabledReason ?? nothing };
  const reveal: Action = {
    ...revealNode(member),
    disabledReason: () => nothing ?? (isRevealed ? text.isRevealed : null),
  };
  return (
    <>
      <p class="byzantine-status" role="status">
        {outcomeText(cluster, member, behaviours)}
      </p>
      <div class="buttons">
        <ActionButton action={stop} />
        <ActionButton action={reveal} />
      </div>
    </>
  );
}

/** Adds a Byzantine strategy to a node. Outside a room, the strategy is not kept secret. */
export async function addByzantineStrategy(
  { cluster, room }: Stores<'cluster' | 'room'>,
  node: string,
  strategy: ByzantineStrategy,
): Promise<void> {
  const [control, run] = [requireControl(cluster), getRunId(cluster)];
  await control.byzantine.add(node, strategy, { run });
  if (room === null) await control.reveal(node, run);
}

/** Ends all of a node's Byzantine behaviour. */
export function endByzantineBehaviour({ id }: ClusterMember): Action {
  return {
    label: () => byzantineText.value.stop,
    kind: () => 'main',
    perform: controlRun((control, run) => control.byzantine.remove(id, undefined, run)),
  };
}

/** Announces a node's Byzantine behaviour to the room. */
export function revealNode({ id }: ClusterMember): Action {
  return {
    label: () => byzantineText.value.reveal,
    kind: () => 'fault',
    perform: controlRun((control, run) => control.reveal(id, run)),
  };
}

/** Says who knows about the current Byzantine behaviours of one node. */
export function describeSecrecy(cluster: Cluster, behaviours: readonly ByzantineNodeInfo[]): string {
  const text = byzantineText.value;
  if (behaviours.every(({ revealed }) => revealed)) return text.revealed;
  const isProven = cluster.evidence.value.some(
    ({ kind, run, sender }) =>
      kind === 'signed' && run === getRunId(cluster) && sender === behaviours[0]?.node,
  );
  return isProven ? text.exposed : text.secret;
}

function outcomeText(
  cluster: Cluster,
  member: ClusterMember,
  behaviours: readonly ByzantineNodeInfo[],
): string {
  const text = byzantineText.value;
  const named = (strategies: readonly ByzantineBehaviourName[]): string =>
    strategies.map((strategy) => byzantineStateText.value.strategies[strategy].name).join(', ');
  if (behaviours.length > 0) {
    return `${text.now(named(behaviours.map(({ strategy }) => strategy)))} ${describeSecrecy(cluster, behaviours)}`;
  }
  if (member.pastStrategies.length > 0) return text.ended(named(member.pastStrategies));
  return suspicion(cluster, member) ?? (member.isSelf ? text.correct : text.correctAsFarAsKnown);
}

/**
 * Describes the evidence that a node has equivocated, or returns null if there is none.
 * Also returns null for this tab's own node, and for a node that everyone already knows was Byzantine.
 */
function suspicion(cluster: Cluster, { id, isSelf, pastStrategies }: ClusterMember): string | null {
  const text = byzantineText.value;
  const against = cluster.evidence.value.filter(
    ({ run, sender }) => run === getRunId(cluster) && sender === id,
  );
  if (isSelf || pastStrategies.length > 0 || against.length === 0) return null;
  return against.some(({ kind }) => kind === 'signed') ? text.proved : text.contradicted;
}

/** Returns the current and past Byzantine behaviours of a node that this tab knows about. */
function byzantineBehavioursOf(cluster: Cluster, { id }: ClusterMember): readonly ByzantineNodeInfo[] {
  return cluster.byzantineNodes.value.filter(({ node }) => node === id);
}

/** Returns why this tab cannot change the node's Byzantine behaviour now, or null if it can. */
function findDisabledReason(
  { cluster, room }: Stores<'cluster' | 'room'>,
  member: ClusterMember,
  canManage: boolean,
): string | null {
  const text = byzantineText.value;
  if (!canMakeOwnNodeByzantine({ cluster, room })) return text.notAllowed;
  if (!canManage && byzantineBehavioursOf(cluster, member).some(({ ended, canEnd }) => !ended && !canEnd))
    return text.setByHost;
  if (member.look === 'left') return faultsText.value.hasLeft;
  return member.tab !== undefined && member.tab.presence !== 'here' ? text.tabClosed : null;
}

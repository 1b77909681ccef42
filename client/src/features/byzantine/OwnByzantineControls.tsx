import type { ByzantineStrategy } from '@quorate/shared/faults';
import { findManifest } from '@quorate/shared/manifest';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { ByzantineNodeInfo } from '../../api/types.js';
import { toleratesByzantine } from '../../cluster/cluster.js';
import { countColludersNeededToBreakSafety } from '../../model/membership/voters.js';
import { type Action, ActionButton, controlRun } from '../../screens/actions/action.js';
import type { ClusterMember } from '../../screens/members.js';
import { getQuorumConfig } from '../../screens/run-protocol.js';
import { byzantineStateText } from '../../screens/text.js';
import { type Stores, useCluster, useStores } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { ByzantineIcon } from '../../ui/byzantine-marks.js';
import {
  addByzantineStrategy,
  describeSecrecy,
  endByzantineBehaviour,
  revealNode,
} from './ByzantineControls.js';
import { getByzantineStrategyChoices } from './byzantine-strategies.js';
import { byzantineText } from './text.js';
import './byzantine.css';

type Props = { readonly member: ClusterMember };

/** Returns the current Byzantine behaviours of the user's own node. */
function listOwnBehaviours({ cluster, roster }: Stores<'cluster' | 'roster'>): readonly ByzantineNodeInfo[] {
  return cluster.byzantineNodes.value.filter(({ node, ended }) => node === roster.self?.id && !ended);
}

/**
 * Returns the Byzantine behaviours of the user's own node that are safe to display by default. It omits those
 * that the host has secretly assigned, because the student's neighbours can see the screen.
 */
function listDisplayableBehaviours(stores: Stores<'cluster' | 'roster'>): readonly ByzantineNodeInfo[] {
  return listOwnBehaviours(stores).filter(({ canEnd, revealed }) => canEnd || revealed);
}

/** Lets a student make their own node Byzantine with one tap, change its behaviour, and make it correct again. */
export function OwnByzantineControls({ member }: Props) {
  const stores = useStores();
  const text = byzantineText.value;
  const [isChoosing, setChoosing] = useState(false);
  // A student whom the host has secretly made Byzantine sees the same status as any other after the tap.
  const [showsAssigned, setShowsAssigned] = useState(false);
  const open = listDisplayableBehaviours(stores);
  const behaviours = showsAssigned ? listOwnBehaviours(stores) : open;
  const isByzantine = behaviours.length > 0;
  const isExpanded = isByzantine || isChoosing;
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    if (isByzantine) setChoosing(false);
    else setShowsAssigned(false);
    ref.current?.scrollIntoView({ block: 'nearest' });
  }, [isByzantine, isExpanded]);
  const adopt = (strategy: ByzantineStrategy) =>
    adoptStrategy(member, strategy, () => setShowsAssigned(true));
  if (!isExpanded) {
    const isPrimary = member.node?.observation?.leader === member.id;
    const { isPressed: _, ...action } = adopt(isPrimary ? 'equivocating' : 'silent');
    return (
      <div class="main-fault">
        <ActionButton action={{ ...action, kind: () => 'fault' }}>{text.makeOwn}</ActionButton>
        <Button onClick={() => setChoosing(true)}>{text.chooseFirst}</Button>
      </div>
    );
  }
  return (
    <section class={isByzantine ? 'panel own-byzantine active' : 'panel own-byzantine'} ref={ref}>
      {isByzantine ? (
        <Status member={member} behaviours={behaviours} />
      ) : (
        <header>
          <h2>{text.chooseTitle}</h2>
          <Button onClick={() => setChoosing(false)}>{text.cancel}</Button>
        </header>
      )}
      {behaviours.every(({ canEnd }) => canEnd) ? (
        <StrategyButtons member={member} adopt={adopt} />
      ) : open.length === 0 ? (
        <Button onClick={() => setShowsAssigned(false)}>{text.hide}</Button>
      ) : (
        <p class="muted">{text.setByHost}</p>
      )}
    </section>
  );
}

/** Says what the node does and who knows it, with buttons to stop the behaviour or announce it to the room. */
function Status({ member, behaviours }: Props & { readonly behaviours: readonly ByzantineNodeInfo[] }) {
  const text = byzantineText.value;
  const cluster = useCluster();
  const isRevealed = behaviours.every(({ revealed }) => revealed);
  const names = behaviours.map(({ strategy }) => byzantineStateText.value.strategies[strategy].name);
  return (
    <>
      <div role="status">
        <h2>
          <ByzantineIcon /> {text.ownIsByzantine}
        </h2>
        <p>
          <strong>{names.join(', ')}.</strong> {describeSecrecy(cluster, behaviours)}
        </p>
      </div>
      {behaviours.every(({ canEnd }) => canEnd) && (
        <div class="buttons">
          <ActionButton action={{ ...endByzantineBehaviour(member), kind: () => 'plain' }} />
          {!isRevealed && <ActionButton action={revealNode(member)} />}
        </div>
      )}
    </>
  );
}

function StrategyButtons({
  member,
  adopt,
}: Props & { readonly adopt: (strategy: ByzantineStrategy) => Action }) {
  const stores = useStores();
  const { cluster, roster } = stores;
  const { protocol } = cluster.status.value;
  const primary = member.node?.observation?.leader ?? null;
  const colluderCount = countColludersNeededToBreakSafety(getQuorumConfig(stores));
  const { featured } = getByzantineStrategyChoices(findManifest(protocol ?? '')?.mutator);
  const renderStrategy = (strategy: ByzantineStrategy) => {
    const { name, text } = byzantineStateText.value.strategies[strategy];
    return (
      <ActionButton key={strategy} action={adopt(strategy)}>
        <strong>{name}</strong> <span>{text}</span>
      </ActionButton>
    );
  };
  return (
    <div class="strategy-buttons">
      {toleratesByzantine(cluster) && primary !== null && (
        <p>{byzantineText.value.howToBreakAgreement(colluderCount, roster.nameOf(primary))}</p>
      )}
      {featured.map(renderStrategy)}
    </div>
  );
}

/**
 * Makes a strategy the only Byzantine behaviour of the user's own node. If the host has assigned a behaviour,
 * which a student cannot change, it calls `onAssigned` instead.
 */
function adoptStrategy({ id }: ClusterMember, strategy: ByzantineStrategy, onAssigned: () => void): Action {
  return {
    label: () => byzantineStateText.value.strategies[strategy].name,
    isPressed: (stores) => listDisplayableBehaviours(stores).some((each) => each.strategy === strategy),
    disabledReason: ({ commands }) => commands.historyDisabledReason(),
    perform: controlRun(async ({ byzantine }, run, stores) => {
      if (listOwnBehaviours(stores).some(({ canEnd }) => !canEnd)) return onAssigned();
      const replaced = listDisplayableBehaviours(stores).filter((each) => each.strategy !== strategy);
      // Add first, so that the node does not appear correct in between.
      await addByzantineStrategy(stores, id, strategy);
      for (const each of replaced)
        if (each.strategy !== 'manual') await byzantine.remove(id, each.strategy, run);
    }),
  };
}

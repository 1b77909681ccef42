import type { ComponentChildren } from 'preact';
import { useContext, useEffect, useRef } from 'preact/hooks';
import { canControl, getProtocolKind, isRunActive } from '../../cluster/cluster.js';
import { getToneFill } from '../../figure/ShapeView.js';
import { getValueTone } from '../../figure/value-tone.js';
import { Button } from '../../ui/Button.js';
import { Menu } from '../../ui/Menu.js';
import { redact } from '../../ui/redaction/redact.js';
import { Slot } from '../feature.js';
import { findWaitingCommand } from '../headline/own-command.js';
import { crashOrRestart, cutOrRestoreLinks, restartWithEmptyDisk } from '../inspector/actions.js';
import { useClusterMembers } from '../members.js';
import { StartingMembers } from '../picture/use-picture.js';
import { timeOut } from '../situation/actions.js';
import { resumeForValue } from '../situation/first-move.js';
import { useStores } from '../stores/index.js';
import { getCurrentGroup, getPresets } from '../stores/room.js';
import { ActionButton, isActionAvailable } from './action.js';
import { actionText } from './action.text.js';
import { goToNow, isShowingNow, stepBack, typeCommand } from './run-actions.js';
import './action-bar.css';

/** Number of buttons for values that fit on a phone. */
const maxValueButtons = 3;

type Props = {
  /** Replaces the Byzantine menu, which a node's own menu also has. */
  readonly lastButton?: ComponentChildren;
};

/** What the user can do with their own node or, while an earlier time is shown, the way back. */
export function ActionBar({ lastButton }: Props) {
  const stores = useStores();
  const isNow = isShowingNow(stores);
  // A spare has no seat in its group, but its own tab can submit.
  const isVisiting = getCurrentGroup(stores.room)?.own === false && stores.roster.self?.holder === undefined;
  const bar = useRef<HTMLElement>(null);
  // The focused button disappears when the bar changes its content.
  const hadFocus = bar.current?.contains(document.activeElement) === true;
  useEffect(() => {
    if (hadFocus) bar.current?.focus();
  }, [isNow]);
  return (
    <section class="action-bar" aria-label={actionText.value.bar} tabIndex={-1} ref={bar}>
      {isNow ? (
        <>
          {!isVisiting && <SubmitButtons />}
          <OwnFaultButtons lastButton={lastButton} />
        </>
      ) : (
        <>
          <div>
            <ActionButton action={stepBack} />
          </div>
          <div>
            <Slot name="pastActions" />
            <ActionButton action={goToNow} />
          </div>
        </>
      )}
    </section>
  );
}

/** The buttons that submit a value through the user's own node. */
function SubmitButtons() {
  const stores = useStores();
  const { cluster, room, commands } = stores;
  const text = actionText.value;
  const kind = getProtocolKind(cluster);
  if (kind === 'custom')
    return (
      <div>
        <ActionButton action={typeCommand} />
      </div>
    );
  const { topic, values } = getPresets(room);
  // In a class, the headline soon moves on to other students' commands.
  const waiting = findWaitingCommand(stores);
  const buttons = values.map((value) => (
    <Button
      key={value}
      disabledReason={commands.sendDisabledReason()}
      title={value === waiting ? text.waiting : undefined}
      onClick={() => {
        resumeForValue(stores);
        commands.sendMessage(value);
      }}
    >
      <ValueLabel value={value} />
      {value === waiting && <small aria-hidden="true">{text.waiting}</small>}
    </Button>
  ));
  return (
    <fieldset class="submit-buttons" aria-label={text.submit[kind]} title={topic}>
      <span aria-hidden="true">{text.submit[kind]}</span>
      {buttons.slice(0, maxValueButtons)}
      {buttons.length > maxValueButtons ? (
        <Menu title="" label={text.otherValues}>
          {buttons.slice(maxValueButtons)}
          <ActionButton action={typeCommand} />
        </Menu>
      ) : (
        <ActionButton
          action={{ ...typeCommand, title: typeCommand.label, accessibleName: typeCommand.label }}
        >
          Aa
        </ActionButton>
      )}
    </fieldset>
  );
}

/** A value in its colour. */
export function ValueLabel({ value }: { readonly value: string }) {
  return (
    <span class="value-label clip" style={{ '--value': getToneFill(getValueTone(value)).fill }}>
      {redact(value)}
    </span>
  );
}

function OwnFaultButtons({ lastButton }: Props) {
  const stores = useStores();
  const { cluster, commands } = stores;
  const member = useClusterMembers().find(({ isSelf }) => isSelf);
  if (useContext(StartingMembers) !== undefined) return <div />;
  if (member === undefined || !isRunActive(cluster))
    return (
      <p class="hint">
        {commands.sendDisabledReason() ?? actionText.value[canControl(cluster) ? 'controller' : 'client']}
      </p>
    );
  // A phone has space for three buttons, and the node's own menu also has the Byzantine behaviours.
  const offersTimeout = isActionAvailable(timeOut(member), stores);
  // That menu can cut a crashed node's links too. A lab's goals assume that disks survive.
  const offersEmptyDisk = lastButton === undefined && isActionAvailable(restartWithEmptyDisk(member), stores);
  return (
    <div class="own-faults">
      <ActionButton action={timeOut(member)} />
      <ActionButton action={crashOrRestart(member)} />
      <ActionButton action={(offersEmptyDisk ? restartWithEmptyDisk : cutOrRestoreLinks)(member)} />
      {!offersTimeout && (lastButton ?? <Slot name="ownFault" props={{ member }} />)}
    </div>
  );
}

import { useState } from 'preact/hooks';
import { runStrings } from '../../strings/index.js';
import type { Member } from '../members.js';
import { isCutOff, isUp } from '../model/looks.js';
import {
  activeBetween,
  bothWays,
  type ClockTrouble,
  clockFault,
  dropRate,
  type LinkFault,
  slowMs,
} from '../model/node-faults.js';
import { type Screen, useScreen } from '../screen.js';
import { Button } from './Button.js';
import { LieControls } from './LieControls.js';

type Props = { readonly member: Member; readonly isOwn?: boolean };

/**
 * The fault controls for one node. Students can crash and restart their own node. The host can do so for any
 * node and can also inject network and clock faults.
 */
export function NodeFaults(props: Props) {
  const screen = useScreen();
  const text = runStrings.value.faults;
  const [isChoosing, setChoosing] = useState(false);
  const [isSettingClock, setSettingClock] = useState(false);
  const { member } = props;
  const hostOnly = screen.labOff();
  const gone = goneReason(member);
  const mayCrash = screen.pastOff() ?? crashRefusal(screen, member);
  const isCut = isCutOff(member.id, screen.nodes.value, screen.app.faults.value);
  const cutOff = gone ?? (isCut ? text.alreadyCut : null);
  // One Byzantine student could ruin a lesson on a protocol that assumes correct nodes, so there only the
  // host can start Byzantine behaviour.
  const isLiar = screen.app.room.value?.liars.some(({ node }) => node === member.id) === true;
  const mayLie = props.isOwn !== true || screen.bearsLiars || screen.mayManage || isLiar;
  const toAll = { node: member.id, other: '*' };
  if (screen.app.watching) return null;
  return (
    <div class="part faults">
      <h3>
        {props.isOwn === true ? runStrings.value.mine.faults : runStrings.value.inspector.doTo(member.name)}
      </h3>
      <div class="buttons">
        <LifeButton member={member} mayCrash={mayCrash} />
        <FaultToggle kind="cut" {...toAll} off={cutOff}>
          {text.cutOff}
        </FaultToggle>
        <FaultToggle kind="drop" {...toAll} off={gone} title={text.dropTitle}>
          {text.drop(Math.round(dropRate * 100))}
        </FaultToggle>
        {props.isOwn !== true && (
          <Button off={hostOnly} pressed={isChoosing} onClick={() => setChoosing(!isChoosing)}>
            {text.cutLink}
          </Button>
        )}
        <FaultToggle kind="delay" {...toAll} off={gone} title={text.slowTitle}>
          {text.slow(runStrings.value.common.ms(slowMs))}
        </FaultToggle>
        <Button off={hostOnly} pressed={isSettingClock} onClick={() => setSettingClock(!isSettingClock)}>
          {text.clock.open}
        </Button>
      </div>
      {isChoosing && <LinkChoice member={member} off={gone} />}
      {isSettingClock && <ClockChoice node={member.id} off={hostOnly ?? gone} />}
      <Why reason={mayCrash ?? hostOnly ?? gone} />
      {mayLie && <LieControls key={member.id} member={member} isOwn={props.isOwn === true} />}
    </div>
  );
}

/** A Crash button while the node is running, and a Restart button otherwise. */
function LifeButton(props: { readonly member: Member; readonly mayCrash: string | null }) {
  const screen = useScreen();
  const text = runStrings.value.faults;
  const { member, mayCrash } = props;
  const { quorate } = screen.app;
  if (isUp(member.look) || mayCrash !== null) {
    const off = mayCrash ?? goneReason(member);
    return (
      <Button kind="fault" off={off} onClick={() => screen.act(() => quorate.crash(member.id))}>
        {text.crash}
      </Button>
    );
  }
  return (
    <Button
      kind="main"
      off={restartReason(member)}
      onClick={() => screen.act(() => quorate.restart(member.id))}
    >
      {text.restart}
    </Button>
  );
}

function LinkChoice(props: { readonly member: Member; readonly off: string | null }) {
  const screen = useScreen();
  const { member, off } = props;
  return (
    <fieldset class="buttons" aria-label={runStrings.value.faults.to}>
      {screen.nodes.value
        .filter((id) => id !== member.id)
        .map((id) => (
          <FaultToggle key={id} kind="cut" node={member.id} other={id} off={off}>
            {screen.nameOf(id)}
          </FaultToggle>
        ))}
    </fieldset>
  );
}

const clockTroubles: readonly ClockTrouble[] = ['slow', 'fast', 'back', 'ahead'];

/**
 * The clock fault buttons. A changed rate lasts until its button is pressed again, whereas a jump is
 * permanent.
 */
function ClockChoice(props: { readonly node: string; readonly off: string | null }) {
  const screen = useScreen();
  const { node, off } = props;
  const { faults } = screen.app.quorate;
  const text = runStrings.value.faults.clock;
  return (
    <fieldset class="buttons" aria-label={text.choices}>
      {clockTroubles.map((trouble) => {
        const fault = clockFault(trouble, node, screen.app.status.value.pace);
        const on = screen.app.faults.value.filter(
          ({ fault: active }) =>
            active.kind === 'clock' &&
            active.node === node &&
            active.rate !== 1 &&
            active.rate === fault.rate,
        );
        const toggle = (): Promise<unknown> =>
          on.length > 0 ? Promise.all(on.map(({ id }) => faults.remove(id))) : faults.add(fault, screen.run);
        return (
          <Button key={trouble} off={off} pressed={on.length > 0} onClick={() => screen.act(toggle)}>
            {text[trouble]}
          </Button>
        );
      })}
    </fieldset>
  );
}

type ToggleProps = {
  readonly kind: LinkFault;
  readonly node: string;
  readonly other: string;
  /** Why the fault cannot be added now, or null. The host can always remove an active fault. */
  readonly off: string | null;
  readonly title?: string;
  readonly children: string;
};

/** A button that toggles a fault on a link. */
function FaultToggle(props: ToggleProps) {
  const screen = useScreen();
  const { kind, node, other } = props;
  const { faults } = screen.app.quorate;
  const on = activeBetween(screen.app.faults.value, kind, node, other);
  const isOn = on.length > 0;
  const toggle = (): Promise<unknown> =>
    Promise.all(
      isOn
        ? on.map(({ id }) => faults.remove(id))
        : bothWays(kind, node, other).map((fault) => faults.add(fault, screen.run)),
    );
  return (
    <Button
      off={screen.labOff() ?? (isOn ? null : props.off)}
      pressed={isOn}
      title={props.title ?? ''}
      onClick={() => screen.act(toggle)}
    >
      {props.children}
    </Button>
  );
}

/** Shows why some of the buttons above are disabled. */
function Why(props: { readonly reason: string | null }) {
  return props.reason === null ? null : <p class="why">{props.reason}</p>;
}

/** Returns why this tab may not crash the node, or null if it may. */
function crashRefusal(screen: Screen, member: Member): string | null {
  const text = runStrings.value.faults;
  if (screen.mayDrive) return null;
  if (!member.isSelf) return text.notYours;
  return screen.app.room.value?.students === 'nothing' ? text.notAllowed : null;
}

function goneReason(member: Member): string | null {
  const text = runStrings.value.faults;
  if (member.look === 'crashed') return text.isCrashed;
  return member.look === 'left' ? text.isLeft : null;
}

/** Returns why the node cannot be restarted, or null if it can. A closed tab must be reopened by its user. */
function restartReason(member: Member): string | null {
  const text = runStrings.value.faults;
  if (member.look === 'left') return text.isLeft;
  return member.tab !== undefined && member.tab.presence !== 'here' ? text.tabClosed : null;
}

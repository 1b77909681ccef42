import { useState } from 'preact/hooks';
import { ByzantineControls } from '../../features/byzantine/ByzantineControls.js';
import {
  type ClockFaultPreset,
  createBidirectionalFaults,
  createClockFault,
  findActiveFaultsBetween,
  type LinkFaultKind,
  presetDelayMs,
  presetDropRate,
} from '../../model/faults/node-faults.js';
import { isNodeIsolated, isNodeShownAsRunning } from '../../model/layout/node-appearance.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import type { ClusterMember } from '../members.js';
import { type Screen, useScreen } from '../screen.js';

type Props = { readonly member: ClusterMember; readonly isOwn?: boolean };

/**
 * The fault controls for one node. Students can crash and restart their own node. The host can do so for any
 * node and can also inject network and clock faults.
 */
export function NodeFaultControls(props: Props) {
  const screen = useScreen();
  const text = runStrings.value.faults;
  const [isChoosing, setChoosing] = useState(false);
  const [isSettingClock, setSettingClock] = useState(false);
  const { member } = props;
  const hostOnly = screen.controlsDisabledReason();
  const gone = goneReason(member);
  const mayCrash = screen.historyDisabledReason() ?? crashRefusal(screen, member);
  const isCut = isNodeIsolated(member.id, screen.nodes.value, screen.app.faults.value);
  const cutOff = gone ?? (isCut ? text.alreadyCut : null);
  // One Byzantine student could ruin a lesson on a protocol that assumes correct nodes, so there only the
  // host can start Byzantine behaviour.
  const isByzantine = screen.app.room.value?.byzantineNodes.some(({ node }) => node === member.id) === true;
  const showsByzantineControls =
    props.isOwn !== true || screen.toleratesByzantine || screen.canManageRoom || isByzantine;
  const toAll = { node: member.id, other: '*' };
  if (screen.app.watching) return null;
  return (
    <div class="part faults">
      <h3>
        {props.isOwn === true
          ? runStrings.value.myNode.faults
          : runStrings.value.inspector.faultsFor(member.name)}
      </h3>
      <div class="buttons">
        <CrashRestartButton member={member} mayCrash={mayCrash} />
        <FaultToggle kind="cut" {...toAll} disabledReason={cutOff}>
          {text.isolate}
        </FaultToggle>
        <FaultToggle kind="drop" {...toAll} disabledReason={gone} title={text.dropTitle}>
          {text.drop(Math.round(presetDropRate * 100))}
        </FaultToggle>
        {props.isOwn !== true && (
          <Button disabledReason={hostOnly} pressed={isChoosing} onClick={() => setChoosing(!isChoosing)}>
            {text.cutLink}
          </Button>
        )}
        <FaultToggle kind="delay" {...toAll} disabledReason={gone} title={text.slowTitle}>
          {text.slow(runStrings.value.common.ms(presetDelayMs))}
        </FaultToggle>
        <Button
          disabledReason={hostOnly}
          pressed={isSettingClock}
          onClick={() => setSettingClock(!isSettingClock)}
        >
          {text.clock.open}
        </Button>
      </div>
      {isChoosing && <LinkChoice member={member} disabledReason={gone} />}
      {isSettingClock && <ClockChoice node={member.id} disabledReason={hostOnly ?? gone} />}
      <DisabledReasonText reason={mayCrash ?? hostOnly ?? gone} />
      {showsByzantineControls && (
        <ByzantineControls key={member.id} member={member} isOwn={props.isOwn === true} />
      )}
    </div>
  );
}

/** A Crash button while the node is running, and a Restart button otherwise. */
function CrashRestartButton(props: { readonly member: ClusterMember; readonly mayCrash: string | null }) {
  const screen = useScreen();
  const text = runStrings.value.faults;
  const { member, mayCrash } = props;
  const { quorate } = screen.app;
  if (isNodeShownAsRunning(member.look) || mayCrash !== null) {
    const disabledReason = mayCrash ?? goneReason(member);
    return (
      <Button
        kind="fault"
        disabledReason={disabledReason}
        onClick={() => screen.act(() => quorate.crash(member.id))}
      >
        {text.crash}
      </Button>
    );
  }
  return (
    <Button
      kind="main"
      disabledReason={restartReason(member)}
      onClick={() => screen.act(() => quorate.restart(member.id))}
    >
      {text.restart}
    </Button>
  );
}

function LinkChoice(props: { readonly member: ClusterMember; readonly disabledReason: string | null }) {
  const screen = useScreen();
  const { member, disabledReason } = props;
  return (
    <fieldset class="buttons" aria-label={runStrings.value.faults.to}>
      {screen.nodes.value
        .filter((id) => id !== member.id)
        .map((id) => (
          <FaultToggle key={id} kind="cut" node={member.id} other={id} disabledReason={disabledReason}>
            {screen.nameOf(id)}
          </FaultToggle>
        ))}
    </fieldset>
  );
}

const clockPresets: readonly ClockFaultPreset[] = ['slow', 'fast', 'back', 'ahead'];

/**
 * The buttons that inject clock faults into a node. A changed clock rate can be switched off again, but a
 * clock jump cannot be undone.
 */
function ClockChoice(props: { readonly node: string; readonly disabledReason: string | null }) {
  const screen = useScreen();
  const { node, disabledReason } = props;
  const { faults } = screen.app.quorate;
  const text = runStrings.value.faults.clock;
  return (
    <fieldset class="buttons" aria-label={text.choices}>
      {clockPresets.map((preset) => {
        const fault = createClockFault(preset, node, screen.app.status.value.pace);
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
          <Button
            key={preset}
            disabledReason={disabledReason}
            pressed={on.length > 0}
            onClick={() => screen.act(toggle)}
          >
            {text[preset]}
          </Button>
        );
      })}
    </fieldset>
  );
}

type ToggleProps = {
  readonly kind: LinkFaultKind;
  readonly node: string;
  readonly other: string;
  /** Why the fault cannot be added now, or null. The host can always remove an active fault. */
  readonly disabledReason: string | null;
  readonly title?: string;
  readonly children: string;
};

/** A button that toggles a fault on a link. */
function FaultToggle(props: ToggleProps) {
  const screen = useScreen();
  const { kind, node, other } = props;
  const { faults } = screen.app.quorate;
  const on = findActiveFaultsBetween(screen.app.faults.value, kind, node, other);
  const isOn = on.length > 0;
  const toggle = (): Promise<unknown> =>
    Promise.all(
      isOn
        ? on.map(({ id }) => faults.remove(id))
        : createBidirectionalFaults(kind, node, other).map((fault) => faults.add(fault, screen.run)),
    );
  return (
    <Button
      disabledReason={screen.controlsDisabledReason() ?? (isOn ? null : props.disabledReason)}
      pressed={isOn}
      title={props.title ?? ''}
      onClick={() => screen.act(toggle)}
    >
      {props.children}
    </Button>
  );
}

/** Shows why some of the buttons above are disabled. */
function DisabledReasonText(props: { readonly reason: string | null }) {
  return props.reason === null ? null : <p class="hint">{props.reason}</p>;
}

/** Returns why this tab may not crash the node, or null if it may. */
function crashRefusal(screen: Screen, member: ClusterMember): string | null {
  const text = runStrings.value.faults;
  if (screen.canControlCluster) return null;
  if (!member.isSelf) return text.notYours;
  return screen.app.room.value?.studentPermissions === 'nothing' ? text.notAllowed : null;
}

function goneReason(member: ClusterMember): string | null {
  const text = runStrings.value.faults;
  if (member.look === 'crashed') return text.isCrashed;
  return member.look === 'left' ? text.hasLeft : null;
}

/** Returns why the node cannot be restarted, or null if it can. A closed tab must be reopened by its user. */
function restartReason(member: ClusterMember): string | null {
  const text = runStrings.value.faults;
  if (member.look === 'left') return text.hasLeft;
  return member.tab !== undefined && member.tab.presence !== 'here' ? text.tabClosed : null;
}

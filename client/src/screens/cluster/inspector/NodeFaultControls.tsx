import { useState } from 'preact/hooks';
import { canControl, getRunId, requireControl } from '../../../cluster/cluster.js';
import {
  type ClockFaultPreset,
  createBidirectionalFaults,
  createClockFault,
  findActiveFaultsBetween,
  type LinkFaultKind,
  presetDelayMs,
  presetDropRate,
} from '../../../model/faults/node-faults.js';
import { isNodeIsolated, isNodeShownAsRunning } from '../../../model/layout/node-appearance.js';
import { type Stores, useCluster, useCommands, useRoom, useRoster } from '../../../stores/index.js';
import { getRoomInfo, isSpectator } from '../../../stores/room.js';
import { Button } from '../../../ui/Button.js';
import { commonText } from '../../../ui/text/common.text.js';
import { Slot } from '../../feature.js';
import type { ClusterMember } from '../../members.js';
import { myNodeText } from '../../phone/text.js';
import { faultsText, inspectorText } from './text.js';
import './inspector.css';

type Props = { readonly member: ClusterMember; readonly isOwn?: boolean };

/**
 * The fault controls for one node. Students can crash and restart their own node. The host can do so for any
 * node and can also inject network and clock faults.
 */
export function NodeFaultControls(props: Props) {
  const cluster = useCluster();
  const room = useRoom();
  const roster = useRoster();
  const commands = useCommands();
  const text = faultsText.value;
  const [isChoosing, setChoosing] = useState(false);
  const [isSettingClock, setSettingClock] = useState(false);
  const { member } = props;
  const hostOnly = commands.controlsDisabledReason();
  const gone = goneReason(member);
  const mayCrash = commands.historyDisabledReason() ?? crashRefusal({ cluster, room }, member);
  const isCut = isNodeIsolated(member.id, roster.nodes.value, cluster.faults.value);
  const cutOff = gone ?? (isCut ? text.alreadyCut : null);
  const toAll = { node: member.id, other: '*' };
  if (isSpectator(room)) return null;
  return (
    <div class="part faults">
      <h3>{props.isOwn === true ? myNodeText.value.faults : inspectorText.value.faultsFor(member.name)}</h3>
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
          {text.slow(commonText.value.ms(presetDelayMs))}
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
      <Slot name="nodeFaults" props={{ member, isOwn: props.isOwn === true }} />
    </div>
  );
}

/** A Crash button while the node is running, and a Restart button otherwise. */
function CrashRestartButton(props: { readonly member: ClusterMember; readonly mayCrash: string | null }) {
  const cluster = useCluster();
  const commands = useCommands();
  const text = faultsText.value;
  const { member, mayCrash } = props;
  if (isNodeShownAsRunning(member.look) || mayCrash !== null) {
    const disabledReason = mayCrash ?? goneReason(member);
    return (
      <Button
        kind="fault"
        disabledReason={disabledReason}
        onClick={() => commands.act(() => requireControl(cluster).crash(member.id))}
      >
        {text.crash}
      </Button>
    );
  }
  return (
    <Button
      kind="main"
      disabledReason={restartReason(member)}
      onClick={() => commands.act(() => requireControl(cluster).restart(member.id))}
    >
      {text.restart}
    </Button>
  );
}

function LinkChoice(props: { readonly member: ClusterMember; readonly disabledReason: string | null }) {
  const roster = useRoster();
  const { member, disabledReason } = props;
  return (
    <fieldset class="buttons" aria-label={faultsText.value.to}>
      {roster.nodes.value
        .filter((id) => id !== member.id)
        .map((id) => (
          <FaultToggle key={id} kind="cut" node={member.id} other={id} disabledReason={disabledReason}>
            {roster.nameOf(id)}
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
  const cluster = useCluster();
  const commands = useCommands();
  const { node, disabledReason } = props;
  const text = faultsText.value.clock;
  return (
    <fieldset class="buttons" aria-label={text.choices}>
      {clockPresets.map((preset) => {
        const fault = createClockFault(preset, node, cluster.status.value.pace);
        const on = cluster.faults.value.filter(
          ({ fault: active }) =>
            active.kind === 'clock' &&
            active.node === node &&
            active.rate !== 1 &&
            active.rate === fault.rate,
        );
        const toggle = (): Promise<unknown> =>
          on.length > 0
            ? Promise.all(on.map(({ id }) => requireControl(cluster).faults.remove(id)))
            : requireControl(cluster).faults.add(fault, getRunId(cluster));
        return (
          <Button
            key={preset}
            disabledReason={disabledReason}
            pressed={on.length > 0}
            onClick={() => commands.act(toggle)}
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
  const cluster = useCluster();
  const commands = useCommands();
  const { kind, node, other } = props;
  const on = findActiveFaultsBetween(cluster.faults.value, kind, node, other);
  const isOn = on.length > 0;
  const toggle = (): Promise<unknown> =>
    Promise.all(
      isOn
        ? on.map(({ id }) => requireControl(cluster).faults.remove(id))
        : createBidirectionalFaults(kind, node, other).map((fault) =>
            requireControl(cluster).faults.add(fault, getRunId(cluster)),
          ),
    );
  return (
    <Button
      disabledReason={commands.controlsDisabledReason() ?? (isOn ? null : props.disabledReason)}
      pressed={isOn}
      title={props.title ?? ''}
      onClick={() => commands.act(toggle)}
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
function crashRefusal({ cluster, room }: Stores<'cluster' | 'room'>, member: ClusterMember): string | null {
  const text = faultsText.value;
  if (canControl(cluster)) return null;
  if (!member.isSelf) return text.notYours;
  return getRoomInfo(room)?.studentPermissions === 'nothing' ? text.notAllowed : null;
}

function goneReason(member: ClusterMember): string | null {
  const text = faultsText.value;
  if (member.look === 'crashed') return text.isCrashed;
  return member.look === 'left' ? text.hasLeft : null;
}

/** Returns why the node cannot be restarted, or null if it can. A closed tab must be reopened by its user. */
function restartReason(member: ClusterMember): string | null {
  const text = faultsText.value;
  if (member.look === 'left') return text.hasLeft;
  return member.tab !== undefined && member.tab.presence !== 'here' ? text.tabClosed : null;
}

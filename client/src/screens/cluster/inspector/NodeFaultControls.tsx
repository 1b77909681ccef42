import { useState } from 'preact/hooks';
import type { ClockFaultPreset } from '../../../model/faults/node-faults.js';
import { useStores } from '../../../stores/index.js';
import { isSpectator } from '../../../stores/room.js';
import { Button } from '../../../ui/Button.js';
import { ActionButton } from '../../actions/action.js';
import { Slot } from '../../feature.js';
import type { ClusterMember } from '../../members.js';
import {
  crashDeniedReason,
  crashOrRestart,
  cutLink,
  delayNodeMessages,
  dropNodeMessages,
  isolateNode,
  nodeDownDisabledReason,
  skewClock,
} from './node-actions.js';
import { faultsText, inspectorText } from './text.js';
import './inspector.css';

const clockPresets: readonly ClockFaultPreset[] = ['slow', 'fast', 'back', 'ahead'];

type Props = { readonly member: ClusterMember };

/**
 * The fault controls for one node. Students can crash and restart their own node. The host can do so for any
 * node and can also inject network and clock faults.
 */
export function NodeFaultControls({ member }: Props) {
  const stores = useStores();
  const text = faultsText.value;
  const [isChoosingLink, setChoosingLink] = useState(false);
  const [isSettingClock, setSettingClock] = useState(false);
  if (isSpectator(stores.room)) return null;
  const hostOnly = stores.commands.controlsDisabledReason();
  const hint = crashDeniedReason(stores, member) ?? hostOnly ?? nodeDownDisabledReason(member);
  const others = stores.roster.nodes.value.filter((id) => id !== member.id);
  return (
    <div class="part faults">
      <h3>{inspectorText.value.faultsFor(member.name)}</h3>
      <div class="buttons">
        <ActionButton action={crashOrRestart(member)} />
        <ActionButton action={isolateNode(member)} />
        <ActionButton action={dropNodeMessages(member)} />
        <Button
          disabledReason={hostOnly}
          pressed={isChoosingLink}
          onClick={() => setChoosingLink(!isChoosingLink)}
        >
          {text.cutLink}
        </Button>
        <ActionButton action={delayNodeMessages(member)} />
        <Button
          disabledReason={hostOnly}
          pressed={isSettingClock}
          onClick={() => setSettingClock(!isSettingClock)}
        >
          {text.clock.open}
        </Button>
      </div>
      {isChoosingLink && (
        <fieldset class="buttons" aria-label={text.to}>
          {others.map((id) => (
            <ActionButton key={id} action={cutLink(member, id)} />
          ))}
        </fieldset>
      )}
      {isSettingClock && (
        <fieldset class="buttons" aria-label={text.clock.choices}>
          {clockPresets.map((preset) => (
            <ActionButton key={preset} action={skewClock(member, preset)} />
          ))}
        </fieldset>
      )}
      {hint !== null && <p class="hint">{hint}</p>}
      <Slot name="nodeFaults" props={{ member }} />
    </div>
  );
}

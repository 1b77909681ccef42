import type { NodeId } from '@quorate/protocols/core';
import type { RoundViewProps } from '../../../activities/lab/lab.js';
import { Confirmation } from '../../../activities/lab/views/Confirmation.js';
import { useSustainedCondition } from '../../../ui/hooks/timers.js';
import { useRoster } from '../../../workbench/stores/index.js';
import { decodeHistory, type SecretFacts } from './facts.js';
import { SlotPicture } from './slot/SlotTables.js';
import { taskText } from './task-text.js';
import { text } from './text.js';
import { listUnreported } from './verdict.js';
import './break-pbft.css';

type Props = RoundViewProps<SecretFacts>;

/** Time within which the traces normally arrive. */
const collectMs = 6_000;

/** Says what the verdict is waiting for, and lets the group do without one. */
export function AwaitedTraces(props: Props) {
  const { reveal } = taskText.value;
  const roster = useRoster();
  if (!useSustainedCondition(true, collectMs)) return null;
  const names = listUnreported(props).map((node) => roster.nameOf(node));
  return (
    <div class="secret-round">
      <p role="status">{names.length > 0 ? reveal.awaited(names.join(', ')) : reveal.incomplete}</p>
      {props.self !== null && (
        <Confirmation
          title={text.value.giveUp}
          warning={reveal.giveUpWarning}
          isShared={!props.isSolo}
          onConfirm={() => props.onComplete({ verdict: 'unknown' })}
        />
      )}
    </div>
  );
}

/** Shows every message of the attack, and whether the viewer's accusation was right. */
export function Reveal({ facts, answers, self }: Props) {
  const { reveal } = taskText.value;
  const roster = useRoster();
  if (!Object.hasOwn(facts, 'byzantine')) return null;
  const nameOf = (node: NodeId) => roster.nameOf(node);
  const accused = facts.replicas.find((_, i) => answers[self ?? ''] === `r${i}`);
  return (
    <div class="secret-round revealed">
      {accused !== undefined && (
        <p>
          <strong>{reveal[facts.byzantine.includes(accused) ? 'right' : 'wrong'](nameOf(accused))}</strong>
        </p>
      )}
      <SlotPicture history={decodeHistory(facts)} players={facts.byzantine} />
    </div>
  );
}

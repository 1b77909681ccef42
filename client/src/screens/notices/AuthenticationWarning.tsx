import { useSignal } from '@preact/signals';
import type { AuthFailure } from '../../api/types.js';
import { useRoom, useRoster } from '../../stores/index.js';
import { getRoomInfo } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { Sentence } from '../../ui/Sentence.js';
import { commonText } from '../../ui/text/common.text.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { authFailuresText } from './text.js';

/**
 * Shows a dismissible security warning when an attacker has impersonated another tab, intercepted a
 * connection or tampered with relayed packets.
 */
export function AuthenticationWarning() {
  const room = useRoom();
  const roster = useRoster();
  const closed = useSignal<readonly string[]>([]);
  const entries = getRoomInfo(room)?.authFailures ?? [];
  const entry = entries.findLast((each) => !closed.value.includes(caseOf(each)));
  if (entry === undefined) return null;
  const text = authFailuresText.value;
  const who = markUpNodeName(roster.nameOf(entry.node));
  const by = entry.via === null ? text.server : markUpNodeName(roster.nameOf(entry.via));
  const { problem } = entry;
  const sentences =
    problem === 'changed' || problem === 'late' || problem === 'misdirected'
      ? [text.tampered[problem](who), text.discarded(who)]
      : [text.kinds[problem](who), text.signaledBy(by)];
  return (
    <p class="error notice" role="alert">
      <Sentence text={sentences.join(' ')} />{' '}
      <Button
        onClick={() => {
          closed.value = [...closed.value, caseOf(entry)];
        }}
      >
        {commonText.value.close}
      </Button>
    </p>
  );
}

function caseOf({ node, problem, via }: AuthFailure): string {
  return `${node} ${problem} ${via}`;
}

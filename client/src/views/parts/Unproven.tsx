import { useSignal } from '@preact/signals';
import type { Unproven } from '../../api/types.js';
import { isolated, runStrings, strings } from '../../strings/index.js';
import { useScreen } from '../screen.js';
import { Button } from './Button.js';
import { Sentence } from './Sentence.js';

/**
 * Warns that a peer impersonated a tab, intercepted a link or tampered with relayed packets, and names the
 * tab and route. Each distinct incident can be dismissed.
 */
export function UnprovenLine() {
  const screen = useScreen();
  const closed = useSignal<readonly string[]>([]);
  const entries = screen.app.room.value?.unproven ?? [];
  const entry = entries.findLast((each) => !closed.value.includes(caseOf(each)));
  if (entry === undefined) return null;
  const text = runStrings.value.unproven;
  const who = isolated(screen.nameOf(entry.node));
  const by = entry.via === null ? text.server : isolated(screen.nameOf(entry.via));
  const { problem } = entry;
  const sentences =
    problem === 'changed' || problem === 'late' || problem === 'misdirected'
      ? [text.tampered[problem](who), text.notBelieved(who)]
      : [text.kinds[problem](who), text.way(by)];
  return (
    <p class="trouble notice" role="alert">
      <Sentence text={sentences.join(' ')} />{' '}
      <Button
        onClick={() => {
          closed.value = [...closed.value, caseOf(entry)];
        }}
      >
        {strings.value.common.close}
      </Button>
    </p>
  );
}

function caseOf({ node, problem, via }: Unproven): string {
  return `${node} ${problem} ${via}`;
}

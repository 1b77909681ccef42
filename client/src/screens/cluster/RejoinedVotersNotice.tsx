import { findVoterSetWithoutMajority } from '../../api/majorities.js';
import { findRejoinedVoters, restoreRejoinedVoters } from '../../model/membership/rejoined-voters.js';
import { markUpNodeName, runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { Sentence } from '../../ui/Sentence.js';
import { useScreen } from '../screen.js';

/**
 * A notice about voters that lost their identity and rejoined as new nodes, with a button for the host to
 * make them voters again.
 */
export function RejoinedVotersNotice() {
  const screen = useScreen();
  const text = runStrings.value.offline;
  const { status, quorate } = screen.app;
  const rejoined = findRejoinedVoters(screen.tabs, status.value.voters);
  if (rejoined.size === 0 || screen.isProjector || screen.store.past.shown.value !== null) return null;
  const here = new Set(screen.tabs.filter(({ presence }) => presence === 'here').map(({ id }) => id));
  const isStuck = findVoterSetWithoutMajority(status.value, (id) => here.has(id)) !== null;
  return (
    <div class="cluster-note" role="status">
      <p class="hint">
        <Sentence text={text.voters([...rejoined.values()].map(({ name }) => markUpNodeName(name)))} />{' '}
        {screen.canControlCluster && !screen.supportsReconfiguration && text.stopFirst}
      </p>
      {screen.canControlCluster && screen.supportsReconfiguration && (
        <Button
          kind={isStuck ? 'fault' : 'main'}
          onClick={() => screen.act(() => restoreRejoinedVoters(quorate, screen.run))}
        >
          {isStuck ? text.unsafeRecovery : text.restoreVoter}
        </Button>
      )}
    </div>
  );
}

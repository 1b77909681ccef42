import { NewPollButton, SuggestedPollButton } from '../../features/polls/PollButtons.js';
import { pauseForScenarioPolls } from '../../features/polls/scenario-pauses.js';
import { PauseConditionSelect } from '../../screens/cluster/PauseConditionSelect.js';
import type { ClusterMember } from '../../screens/members.js';
import { useScreen } from '../../screens/screen.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { crashMidBroadcast } from './mid-send-crashes.js';

/**
 * The buttons with which the host starts a scripted scenario or a class poll while a broadcast protocol is
 * running.
 */
export function BroadcastScenarioButtons(props: { readonly members: readonly ClusterMember[] }) {
  const screen = useScreen();
  const text = runStrings.value.cluster;
  const { quorate } = screen.app;
  const self = screen.self?.id;
  const others = props.members.map((member) => member.id).filter((id) => id !== self);
  const hostOnly = screen.controlsDisabledReason();
  const elsewhere = screen.app.status.value.isMember ? null : screen.sendDisabledReason();
  const disabledReason = hostOnly ?? elsewhere ?? (others.length < 2 ? text.tooFew : null);
  return (
    <fieldset class="scenario-buttons" aria-label={text.scenarios}>
      {screen.self?.nodeState === 'crashed' ? (
        <Button onClick={() => screen.act(() => quorate.restart())}>{text.restart}</Button>
      ) : (
        <Button
          disabledReason={disabledReason}
          title={text.crashMidBroadcastTitle}
          onClick={() => {
            pauseForScenarioPolls(screen, 'mid-broadcast-crash');
            screen.act(() => crashMidBroadcast(quorate, others, text.crashMidBroadcastMessage));
          }}
        >
          {text.crashMidBroadcast}
        </Button>
      )}
      <PauseConditionSelect />
      <NewPollButton />
      <SuggestedPollButton />
    </fieldset>
  );
}

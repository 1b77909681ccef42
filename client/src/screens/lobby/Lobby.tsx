import { RunScreen } from '../../app/RunScreen.js';
import { useScreen } from '../screen.js';
import { InvitePanel } from './InvitePanel.js';
import { PermissionsPanel } from './PermissionsPanel.js';
import { TabList } from './TabList.js';
import { chooseVoters, getVoterChoice } from './voter-choice.js';
import { WaitingPanel } from './WaitingPanel.js';

/**
 * The lobby screen, with the invitation, the mesh diagram, the choice of voters and the settings for the next
 * run.
 */
export function Lobby() {
  const screen = useScreen();
  const { voters, plan } = getVoterChoice(screen);
  const waits = !screen.isRunActive && !screen.canControlCluster && !screen.app.watching;
  return (
    <main class={plan === null ? 'lobby' : 'lobby planning'}>
      {screen.app.playground === null ? <InvitePanel /> : <RunScreen view="playground-setup" />}
      <RunScreen view={plan === null ? 'mesh' : 'groups'} />
      {waits ? <WaitingPanel /> : <RunScreen view="start" />}
      <TabList
        voters={voters}
        plan={plan}
        choose={(id) =>
          chooseVoters(voters.includes(id) ? voters.filter((each) => each !== id) : [...voters, id])
        }
      />
      {screen.app.playground === null && <PermissionsPanel />}
    </main>
  );
}

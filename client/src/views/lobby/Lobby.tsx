import { RunScreen } from '../RunScreen.js';
import { useScreen } from '../screen.js';
import { Invite } from './Invite.js';
import { RulesPanel } from './RulesPanel.js';
import { TabList } from './TabList.js';
import { chooseVoters, voterChoice } from './voter-choice.js';
import { YouAreIn } from './YouAreIn.js';

/**
 * The lobby screen, with the invitation, the mesh diagram, the choice of voters and the settings for the next
 * run.
 */
export function Lobby() {
  const screen = useScreen();
  const { voters, plan } = voterChoice(screen);
  const waits = !screen.isOn && !screen.mayDrive && !screen.app.watching;
  return (
    <main class={plan === null ? 'lobby' : 'lobby planning'}>
      {screen.app.lab === null ? <Invite /> : <RunScreen view="size" />}
      <RunScreen view={plan === null ? 'mesh' : 'groups'} />
      {waits ? <YouAreIn /> : <RunScreen view="start" />}
      <TabList
        voters={voters}
        plan={plan}
        choose={(id) =>
          chooseVoters(voters.includes(id) ? voters.filter((each) => each !== id) : [...voters, id])
        }
      />
      {screen.app.lab === null && <RulesPanel />}
    </main>
  );
}

import { partition } from '../../story/index.js';
import { runStrings } from '../../strings/index.js';
import { AskNext, AskSomething } from '../ask/AskNext.js';
import { sayWords } from '../ask/go-on.js';
import { tellStory } from '../ask/stops.js';
import { type Member, useCluster } from '../members.js';
import { isUp, leaderOf } from '../model/looks.js';
import { Button } from '../parts/Button.js';
import { IntroductionsButton } from '../parts/IntroductionsButton.js';
import { Menu } from '../parts/Menu.js';
import { useWords } from '../parts/protocol-words.js';
import { useScreen } from '../screen.js';
import { BroadcastSetups } from './BroadcastSetups.js';
import { ProposeHalfWay } from './ProposeHalfWay.js';
import { StopWhen } from './StopWhen.js';
import { drawLiars, liarStories } from './secret-liars.js';
import { slowClock } from './slow-clock.js';
import { splitVote } from './split-vote.js';

/** The buttons that start preset scenarios, such as crashing the leader or partitioning the network. */
export function Setups() {
  const members = useCluster();
  return useScreen().kind === 'broadcast' ? (
    <BroadcastSetups members={members} />
  ) : (
    <LeaderSetups members={members} />
  );
}

function LeaderSetups(props: { readonly members: readonly Member[] }) {
  const screen = useScreen();
  const text = runStrings.value.cluster;
  const words = useWords();
  const leader = leaderOf(screen.store.panels.value);
  const voters = props.members.map((member) => member.id);
  const hostOnly = screen.labOff();
  const noLeader = hostOnly ?? (leader === null ? words.noLeader : null);
  const noCut = noLeader ?? (voters.length < 3 ? text.tooFew : null);
  const { quorate } = screen.app;
  /** Starts a scenario, which pauses the run whenever one of its polls becomes applicable. */
  const tell = (story: 'crash' | 'minority', begin: () => Promise<unknown>): void => {
    tellStory(screen, story);
    screen.act(begin);
  };
  const crash = async (node: string): Promise<void> => {
    await quorate.crash(node);
    // PBFT backups suspect the primary only while a request is pending, so submit one.
    if (screen.bearsLiars) sayWords(screen, 1);
  };
  const cut = (apart: readonly string[]): void => {
    const rest = voters.filter((id) => !apart.includes(id));
    const { run } = screen;
    tell('minority', async () => {
      await quorate.faults.set(partition(apart, rest, screen.clients), run);
      // Pause, so that both sides can submit a command before the leader in the minority steps down.
      await quorate.pause(run, 'words');
    });
  };
  const isNobodyUp = props.members.every(({ look }) => !isUp(look));
  const others = voters.filter((id) => id !== leader);
  const leases = runStrings.value.leases;
  const hasLeases = props.members.some(({ node }) => node?.observation?.lease !== undefined);
  // The leader's side is a minority of floor((n - 1) / 2) nodes, including the leader.
  const withLeader = leader === null ? [] : [leader, ...others.slice(0, Math.ceil(voters.length / 2) - 2)];
  return (
    <fieldset class="setups" aria-label={text.setUp}>
      {isNobodyUp ? (
        <Button kind="main" off={hostOnly} onClick={() => screen.act(() => quorate.calm(screen.run))}>
          {runStrings.value.story.bringAllBack}
        </Button>
      ) : (
        <Button off={noLeader} onClick={() => leader !== null && tell('crash', () => crash(leader))}>
          {words.crashLeader}
        </Button>
      )}
      <StopWhen />
      <Menu title={text.more}>
        <AskSomething />
        {screen.kind === 'decision' && <ProposeHalfWay />}
        <Button off={noCut} onClick={() => cut(withLeader)}>
          {text.cutMajority}
        </Button>
        <Button off={noCut} onClick={() => leader !== null && cut([leader])}>
          {words.cutLeader}
        </Button>
        {screen.profile.words === 'raft' && (
          <Button off={noCut} onClick={() => screen.act(() => splitVote(screen))}>
            {text.splitVote}
          </Button>
        )}
        {hasLeases && (
          <Button
            off={noCut}
            title={leases.driftTitle}
            onClick={() => leader !== null && screen.act(() => slowClock(screen, leader, others))}
          >
            {leases.drift}
          </Button>
        )}
        {screen.bearsLiars &&
          liarStories.map((story) => (
            <Button
              key={story}
              off={noLeader}
              onClick={() =>
                leader !== null &&
                screen.act(async () => {
                  await drawLiars(screen, story, leader);
                  tellStory(screen, story);
                })
              }
            >
              {runStrings.value.lies.draw[story]}
            </Button>
          ))}
        <IntroductionsButton />
      </Menu>
      {/* This button appears and disappears, so it comes last, where it moves no other button. */}
      <AskNext />
    </fieldset>
  );
}

import { signal } from '@preact/signals';
import { findFacts } from '@quorate/shared/facts';
import type { GroupPlan } from '../../api/plan-groups.js';
import { strings } from '../../strings/index.js';
import { borneBy, fewestOf, inTurn, votersProblem } from '../model/voters.js';
import { Button } from '../parts/Button.js';
import { PaceSlider } from '../parts/PaceSlider.js';
import { protocolName, protocolText } from '../parts/protocol-names.js';
import { offered, profileOf } from '../protocols.js';
import { type Screen, useScreen } from '../screen.js';
import { GroupChoice, Members } from './GroupChoice.js';
import { planProblem } from './group-choice.js';
import { chooseProtocol, chosenProtocol } from './protocol-choice.js';
import { chooseVoters, type VoterChoice, voterChoice } from './voter-choice.js';
import { LeaveButton } from './YouAreIn.js';

/** A typical election, in ms of lab time: a timeout, and a round of votes. */
const electionMs = 250;
/** A class starts at a pace at which elections take seconds; what the host has chosen since stays. */
const chosenPace = signal(1 / 20);

/** The next run: its protocol, voters and pace; and for the host the button. */
export function StartPanel() {
  const screen = useScreen();
  const text = strings.value;
  const choice = voterChoice(screen);
  const protocol = screen.app.status.value.protocol ?? chosenProtocol(screen);
  // The choice is known to whoever starts it alone.
  const isKnown = screen.isOn || screen.mayDrive;
  const off =
    choice.plan === null ? startOff(screen, choice.voters, protocol) : splitOff(choice.plan, protocol);
  return (
    <section class="panel start" aria-label={text.lobby.what}>
      <header>
        <h2>{text.lobby.what}</h2>
      </header>
      <Protocols chosen={isKnown ? protocol : null} />
      {screen.mayDrive && !screen.isOn && <GroupChoice />}
      {screen.groups.length > 0 && <RunningGroups />}
      {screen.groups.length === 0 && isKnown && <Choices {...choice} protocol={protocol} />}
      <div class="buttons">
        {screen.isOn ? (
          <OfRunning />
        ) : (
          <StartButton plan={choice.plan} voters={choice.voters} protocol={protocol} off={off} />
        )}
        {!screen.app.watching && <LeaveButton />}
      </div>
      <p class="why">{screen.isOn ? runningText(screen) : off}</p>
    </section>
  );
}

/** All by their names, and what the chosen one promises. */
function Protocols(props: { readonly chosen: string | null }) {
  const screen = useScreen();
  return (
    <div class="protocols">
      {offered.map((name) => (
        <button
          key={name}
          type="button"
          class="protocol"
          title={protocolText(name)}
          aria-pressed={name === props.chosen}
          aria-disabled={screen.isOn || !screen.mayDrive}
          onClick={() => {
            if (!screen.isOn && screen.mayDrive) chooseProtocol(name);
          }}
        >
          {protocolName(name)}
        </button>
      ))}
      {props.chosen !== null && (
        <p>
          <strong>{protocolName(props.chosen)}</strong> — {protocolText(props.chosen)}
        </p>
      )}
    </div>
  );
}

/** How many vote, what they survive, and how fast it shall run. */
function Choices(props: VoterChoice & { readonly protocol: string }) {
  const screen = useScreen();
  const text = strings.value;
  const { voters, plan, next } = props;
  const pace = screen.isOn ? screen.app.status.value.pace : chosenPace.value;
  const kind = findFacts(props.protocol)?.kind ?? 'log';
  const isBare = voters.length > 1 && borneBy(props.protocol, voters.length).liars === 0;
  return (
    <div class="choices">
      <p>
        {text.lobby.voters} <strong>{voters.length}</strong>
        {kind !== 'broadcast' && (
          // Too few for what the protocol is there for: that must not be overlooked.
          <span class={isBare ? '' : 'soft'}> — {survivesText(voters, plan, props.protocol)}</span>
        )}
      </p>
      {screen.mayDrive && !screen.isOn && plan === null && !props.isSuggested && (
        <Button kind="quiet" onClick={() => chooseVoters(null)}>
          {text.lobby.suggest}
        </Button>
      )}
      {screen.mayDrive && !screen.isOn && plan === null && next !== null && (
        <Button kind="quiet" onClick={() => chooseVoters(next)}>
          {text.lobby.handRound}
        </Button>
      )}
      {screen.mayDrive && !screen.isOn && (
        <PaceSlider
          pace={pace}
          off={null}
          set={(next) => {
            chosenPace.value = next;
          }}
        />
      )}
      {kind === 'log' && profileOf(props.protocol).hasElections && (
        <p class="soft">{text.lobby.electionTakes(text.common.ms(electionMs / pace))}</p>
      )}
    </div>
  );
}

/** How many crashes, and liars, the cluster bears; of groups, what even the smallest does. */
function survivesText(voters: readonly string[], plan: GroupPlan | null, protocol: string): string {
  const text = strings.value;
  if (voters.length === 0) return text.lobby.survives(null);
  const least = plan === null ? voters.length : Math.min(...plan.groups.map((members) => members.length));
  const { liars, crashes } = borneBy(protocol, least);
  const said = liars === null ? text.lobby.survives(crashes) : text.lobby.bears(liars, crashes);
  return plan === null ? said : text.groups.each(said);
}

/** The groups that run, each to be looked at, and for the host to be stopped. */
function RunningGroups() {
  const screen = useScreen();
  const text = strings.value.groups;
  return (
    <ul class="group-lines">
      {screen.groups.map((group) => (
        <li key={group.run}>
          <button type="button" class="group-title" onClick={() => screen.showGroup(group.run)}>
            {text.name(group.number)}
          </button>
          <Members members={group.voters} />
          {screen.mayDrive && (
            <Button
              kind="quiet"
              label={`${text.stop}: ${text.name(group.number)}`}
              onClick={() => screen.act(() => screen.app.quorate.groups.stop(group.run))}
            >
              {text.stop}
            </Button>
          )}
        </li>
      ))}
    </ul>
  );
}

function OfRunning() {
  const screen = useScreen();
  const text = strings.value;
  const { quorate } = screen.app;
  const isGrouped = screen.groups.length > 0;
  return (
    <>
      <Button kind="main" onClick={() => screen.show('stage')}>
        {text.lobby.toStage}
      </Button>
      <Button
        off={screen.hostOnly()}
        onClick={() => screen.act(() => (isGrouped ? quorate.groups.stop() : quorate.stop(screen.run)))}
      >
        {isGrouped ? text.groups.stopAll : text.lobby.stop}
      </Button>
    </>
  );
}

type StartProps = {
  readonly plan: GroupPlan | null;
  readonly voters: readonly string[];
  readonly protocol: string;
  readonly off: string | null;
};

function StartButton({ plan, voters, protocol, off }: StartProps) {
  const screen = useScreen();
  const text = strings.value;
  const { quorate } = screen.app;
  const name = protocolName(protocol);
  const begin = (): Promise<unknown> =>
    plan === null
      ? quorate.start({ protocol, voters: inTurn(voters, screen.self?.id) })
      : quorate.groups.split(plan.groups, { protocol });
  return (
    <Button kind="main" off={off} onClick={() => start(screen, begin)}>
      {plan === null ? text.lobby.start(name) : text.groups.start(name, plan.groups.length)}
    </Button>
  );
}

/** A second press while the first is under way starts nothing more. */
let isStarting = false;

function start(screen: Screen, begin: () => Promise<unknown>): void {
  if (isStarting) return;
  isStarting = true;
  screen.act(async () => {
    try {
      await screen.app.quorate.pace.set(chosenPace.peek());
      await begin();
      screen.show('stage');
    } finally {
      isStarting = false;
    }
  });
}

function runningText(screen: Screen): string {
  const { groups } = screen;
  const text = strings.value;
  if (groups.length > 0) return text.groups.running(groups.length);
  return text.lobby.running(protocolName(screen.app.status.value.protocol ?? ''));
}

/** Why it can't start now, or null. */
function startOff(screen: Screen, voters: readonly string[], protocol: string): string | null {
  const text = strings.value.lobby;
  if (!screen.mayDrive) return text.willStart(screen.hostName);
  const problem = votersProblem(voters, protocol);
  if (problem === null) return null;
  const few = text.votersFew(protocolName(protocol), fewestOf(protocol));
  return { none: text.votersNone, few, many: text.votersMany }[problem];
}

/** Why these groups can't start, or null. */
function splitOff(plan: GroupPlan, protocol: string): string | null {
  const text = strings.value.groups;
  const problem = planProblem(plan, protocol);
  if (problem === null) return null;
  const group = text.name(problem.group);
  if (problem.why === 'none') return text.none;
  return problem.why === 'few' ? text.few(group, fewestOf(protocol)) : text.many(group);
}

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

/** The duration of a typical election in cluster ms: one timeout and one round of votes. */
const electionMs = 250;
/**
 * The speed for the next run. By default an election takes several seconds, and the host's choice carries
 * over between runs.
 */
const chosenPace = signal(1 / 20);

/** The lobby panel that configures the next run's protocol, voters and speed, and lets the host start it. */
export function StartPanel() {
  const screen = useScreen();
  const text = strings.value;
  const choice = voterChoice(screen);
  const protocol = screen.app.status.value.protocol ?? chosenProtocol(screen);
  // Before a run starts, only the tab that controls it knows the selected protocol.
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

/** Buttons that select a protocol, with a description of the selected protocol's guarantees. */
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

/** Shows the number of voters, the faults that they tolerate and the speed control. */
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
          // Emphasise the text if there are too few voters to tolerate a Byzantine node.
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

/**
 * Describes how many crashed and Byzantine nodes the cluster tolerates. With groups, it describes the
 * smallest group.
 */
function survivesText(voters: readonly string[], plan: GroupPlan | null, protocol: string): string {
  const text = strings.value;
  if (voters.length === 0) return text.lobby.survives(null);
  const least = plan === null ? voters.length : Math.min(...plan.groups.map((members) => members.length));
  const { liars, crashes } = borneBy(protocol, least);
  const said = liars === null ? text.lobby.survives(crashes) : text.lobby.bears(liars, crashes);
  return plan === null ? said : text.groups.each(said);
}

/** Lists the running groups, each with a button to view it and, for the host, a button to stop it. */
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

/** Guards against a second click while a run is starting. */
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

/** Returns why a run cannot start now, or null if it can. */
function startOff(screen: Screen, voters: readonly string[], protocol: string): string | null {
  const text = strings.value.lobby;
  if (!screen.mayDrive) return text.willStart(screen.hostName);
  const problem = votersProblem(voters, protocol);
  if (problem === null) return null;
  const few = text.votersFew(protocolName(protocol), fewestOf(protocol));
  return { none: text.votersNone, few, many: text.votersMany }[problem];
}

/** Returns why the planned groups cannot start, or null if they can. */
function splitOff(plan: GroupPlan, protocol: string): string | null {
  const text = strings.value.groups;
  const problem = planProblem(plan, protocol);
  if (problem === null) return null;
  const group = text.name(problem.group);
  if (problem.why === 'none') return text.none;
  return problem.why === 'few' ? text.few(group, fewestOf(protocol)) : text.many(group);
}

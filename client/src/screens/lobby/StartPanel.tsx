import { signal } from '@preact/signals';
import { findManifest, listProtocolNames } from '@quorate/shared/manifest';
import type { TabGroupAssignment } from '../../api/plan-groups.js';
import { canControl, getRunId, isRunActive, requireControl } from '../../cluster/cluster.js';
import {
  computeFaultTolerance,
  findVoterSelectionProblem,
  getMinVoterCount,
  moveOwnTabToEnd,
} from '../../model/membership/voters.js';
import { getProtocolName, getProtocolView } from '../../protocols/registry.js';
import {
  type Stores,
  useCluster,
  useCommands,
  useConnection,
  useNavigation,
  useRoom,
  useRoster,
} from '../../stores/index.js';
import { getGroups, getHostName, isSpectator, requireRoom } from '../../stores/room.js';
import { groupText } from '../../stores/text.js';
import { Button } from '../../ui/Button.js';
import { commonText } from '../../ui/text/common.text.js';
import { Slot } from '../feature.js';
import { SpeedSlider } from '../frame/SpeedSlider.js';
import { getRunText } from '../run-protocol.js';
import { findGroupPlanProblem } from './group-choice.js';
import { chooseProtocol, getChosenProtocol, getLobbyText } from './protocol-choice.js';
import { groupPlanText, lobbyText } from './text.js';
import { chooseVoters, getVoterChoice, type VoterChoice } from './voter-choice.js';
import { LeaveButton } from './WaitingPanel.js';
import './lobby.css';

/** The duration of a typical election in cluster ms: one timeout and one round of votes. */
const electionMs = 250;
/**
 * The simulation speed for the next run, where 1 is real time. The default is slow enough to watch an
 * election.
 */
const chosenTimeScale = signal(1 / 20);

/** The lobby panel that configures the next run's protocol, voters and speed, and lets the host start it. */
export function StartPanel() {
  const cluster = useCluster();
  const room = useRoom();
  const connection = useConnection();
  const roster = useRoster();
  const stores = { cluster, room, roster };
  const choice = getVoterChoice(stores);
  const protocol = cluster.status.value.protocol ?? getChosenProtocol(room);
  // Before a run starts, only the tab that controls it knows the selected protocol.
  const isKnown = isRunActive(cluster) || canControl(cluster);
  const disabledReason =
    choice.plan === null
      ? startDisabledReason(stores, choice.voters, protocol)
      : splitDisabledReason(choice.plan, protocol);
  return (
    <section class="panel start" aria-label={lobbyText.value.chooseProtocol}>
      <header>
        <h2>{lobbyText.value.chooseProtocol}</h2>
      </header>
      <Protocols chosen={isKnown ? protocol : null} />
      <Slot name="startOptions" />
      {getGroups(room).length === 0 && isKnown && <Choices {...choice} protocol={protocol} />}
      <div class="buttons">
        {isRunActive(cluster) ? (
          <RunningButtons />
        ) : (
          <StartButton
            plan={choice.plan}
            voters={choice.voters}
            protocol={protocol}
            disabledReason={disabledReason}
          />
        )}
        {connection !== null && !isSpectator(room) && <LeaveButton />}
      </div>
      <p class="hint">{isRunActive(cluster) ? runningText(stores) : disabledReason}</p>
    </section>
  );
}

/** Buttons that select a protocol, with a description of the selected protocol's guarantees. */
function Protocols(props: { readonly chosen: string | null }) {
  const cluster = useCluster();
  return (
    <div class="protocols">
      {listProtocolNames().map((name) => (
        <button
          key={name}
          type="button"
          class="protocol"
          title={getProtocolView(name).text.value.description}
          aria-pressed={name === props.chosen}
          aria-disabled={isRunActive(cluster) || !canControl(cluster)}
          onClick={() => {
            if (!isRunActive(cluster) && canControl(cluster)) chooseProtocol(name);
          }}
        >
          {getProtocolName(name)}
        </button>
      ))}
      {props.chosen !== null && (
        <p>
          <strong>{getProtocolName(props.chosen)}</strong> —{' '}
          {getProtocolView(props.chosen).text.value.description}
        </p>
      )}
    </div>
  );
}

/** Shows the number of voters, the faults that they tolerate and the speed control. */
function Choices(props: VoterChoice & { readonly protocol: string }) {
  const cluster = useCluster();
  const room = useRoom();
  const lobby = getLobbyText({ cluster, room });
  const { voters, plan, next } = props;
  const pace = isRunActive(cluster) ? cluster.status.value.pace : chosenTimeScale.value;
  const kind = findManifest(props.protocol)?.kind;
  const toleratesNoByzantine =
    voters.length > 1 && computeFaultTolerance(props.protocol, voters.length).byzantineNodes === 0;
  return (
    <div class="choices">
      <p>
        {lobby.voters} <strong>{voters.length}</strong>
        {kind !== 'broadcast' && (
          // Emphasise the text if there are too few voters to tolerate a Byzantine node.
          <span class={toleratesNoByzantine ? '' : 'muted'}>
            {' '}
            — {faultToleranceText(voters, plan, props.protocol)}
          </span>
        )}
      </p>
      {canControl(cluster) && !isRunActive(cluster) && plan === null && !props.isSuggested && (
        <Button kind="quiet" onClick={() => chooseVoters(null)}>
          {lobby.suggest}
        </Button>
      )}
      {canControl(cluster) && !isRunActive(cluster) && plan === null && next !== null && (
        <Button kind="quiet" onClick={() => chooseVoters(next)}>
          {lobby.rotateVoters}
        </Button>
      )}
      {canControl(cluster) && !isRunActive(cluster) && (
        <SpeedSlider
          pace={pace}
          disabledReason={null}
          set={(next) => {
            chosenTimeScale.value = next;
          }}
        />
      )}
      {getProtocolView(props.protocol).election?.hasTimeout === true && (
        <p class="muted">{lobby.electionTakes(commonText.value.ms(electionMs / pace))}</p>
      )}
    </div>
  );
}

/**
 * Describes how many crashed and Byzantine nodes the cluster tolerates. With groups, it describes the
 * smallest group.
 */
function faultToleranceText(
  voters: readonly string[],
  plan: TabGroupAssignment | null,
  protocol: string,
): string {
  const text = lobbyText.value;
  if (voters.length === 0) return text.crashTolerance(null);
  const least = plan === null ? voters.length : Math.min(...plan.groups.map((members) => members.length));
  const { byzantineNodes, crashes } = computeFaultTolerance(protocol, least);
  const description =
    byzantineNodes === null ? text.crashTolerance(crashes) : text.byzantineTolerance(byzantineNodes, crashes);
  return plan === null ? description : groupPlanText.value.each(description);
}

function RunningButtons() {
  const cluster = useCluster();
  const room = useRoom();
  const commands = useCommands();
  const navigation = useNavigation();
  const isGrouped = getGroups(room).length > 0;
  return (
    <>
      <Button kind="main" onClick={() => navigation.show('cluster')}>
        {lobbyText.value.viewCluster}
      </Button>
      <Button
        disabledReason={commands.hostOnlyReason()}
        onClick={() =>
          commands.act(() =>
            isGrouped ? requireRoom(room).api.groups.stop() : requireControl(cluster).stop(getRunId(cluster)),
          )
        }
      >
        {isGrouped ? groupPlanText.value.stopAll : lobbyText.value.stop}
      </Button>
    </>
  );
}

type StartProps = {
  readonly plan: TabGroupAssignment | null;
  readonly voters: readonly string[];
  readonly protocol: string;
  readonly disabledReason: string | null;
};

function StartButton({ plan, voters, protocol, disabledReason }: StartProps) {
  const cluster = useCluster();
  const room = useRoom();
  const roster = useRoster();
  const commands = useCommands();
  const navigation = useNavigation();
  const name = getProtocolName(protocol);
  const begin = (): Promise<unknown> =>
    plan === null
      ? requireControl(cluster).start({ protocol, voters: moveOwnTabToEnd(voters, roster.self?.id) })
      : requireRoom(room).api.groups.split(plan.groups, { protocol });
  return (
    <Button
      kind="main"
      disabledReason={disabledReason}
      onClick={() => start({ cluster, commands, navigation }, begin)}
    >
      {plan === null ? lobbyText.value.start(name) : groupPlanText.value.start(name, plan.groups.length)}
    </Button>
  );
}

/** True while a run is starting, so that a second click on Start is ignored. */
let isStarting = false;

function start(
  { cluster, commands, navigation }: Stores<'cluster' | 'commands' | 'navigation'>,
  begin: () => Promise<unknown>,
): void {
  if (isStarting) return;
  isStarting = true;
  commands.act(async () => {
    try {
      await requireControl(cluster).pace.set(chosenTimeScale.peek());
      await begin();
      navigation.show('cluster');
    } finally {
      isStarting = false;
    }
  });
}

function runningText({ cluster, room }: Stores<'cluster' | 'room'>): string {
  const groups = getGroups(room);
  if (groups.length > 0) return groupPlanText.value.running(groups.length);
  return lobbyText.value.running(getRunText(cluster).name);
}

/** Returns why a run cannot start now, or null if it can. */
function startDisabledReason(
  stores: Stores<'cluster' | 'room'>,
  voters: readonly string[],
  protocol: string,
): string | null {
  const { cluster, room } = stores;
  const text = getLobbyText(stores);
  if (!canControl(cluster)) return text.willStart(getHostName(room));
  const problem = findVoterSelectionProblem(voters, protocol);
  if (problem === null) return null;
  const few = text.votersFew(getProtocolName(protocol), getMinVoterCount(protocol));
  return { none: text.votersNone, few, many: text.votersMany }[problem];
}

/** Returns why the planned groups cannot start, or null if they can. */
function splitDisabledReason(plan: TabGroupAssignment, protocol: string): string | null {
  const problem = findGroupPlanProblem(plan, protocol);
  if (problem === null) return null;
  const group = groupText.value.name(problem.group);
  if (problem.why === 'none') return groupPlanText.value.none;
  return problem.why === 'few'
    ? groupPlanText.value.few(group, getMinVoterCount(protocol))
    : groupPlanText.value.many(group);
}

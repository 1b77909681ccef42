import { type ContestedSlot, manualPhases } from '@quorate/runtime/faults';
import { takeNodes } from '../../activities/stage/nodes.js';
import { getRunId, requireControl, toleratesByzantine } from '../../cluster/cluster.js';
import { startContestedSlot } from '../../course/pbft/contested-slot.js';
import { type Action, ActionButton, controlRun } from '../../workbench/actions/action.js';
import { ChoiceForm, listKnownPlayers } from '../../workbench/byzantine/manual/ChoiceForm.js';
import { findCurrentPhase, releasePhase } from '../../workbench/byzantine/manual/phases.js';
import { SlotPicture, useRunEvents } from '../../workbench/byzantine/manual/SlotTables.js';
import { readSlotHistory } from '../../workbench/byzantine/manual/slot-messages.js';
import { phaseNames } from '../../workbench/byzantine/text.js';
import type { Feature } from '../../workbench/feature.js';
import { type Stores, useCluster } from '../../workbench/stores/index.js';
import { text } from './text.js';
import './manual-play.css';
import { Stage, StageCancelledError } from '../../activities/stage/stage.js';

/** The faults whose timing takes one of the course's scripts. */
export const scriptedFaults: Feature = {
  slots: {
    menuItems: () => <ActionButton action={openManualPlay} />,
    dialog: (_, { name }) => name === 'manual-play' && <ManualPlayDialog />,
  },
};

/** The positions of the replicas that the user can play. */
const roles = { primary: [0], backup: [1], both: [0, 1] };

const openManualPlay: Action = {
  label: () => text.value.open,
  isAvailable: ({ cluster }) => cluster.rewind !== null && toleratesByzantine(cluster),
  perform: ({ navigation }) => navigation.toggleOverlay('manual-play'),
};

/** The playground's dialog for playing Byzantine PBFT replicas by hand. */
function ManualPlayDialog() {
  const slot =
    useCluster().byzantineNodes.value.find(({ play, ended }) => play && !ended)?.play?.slot ?? undefined;
  return (
    <section class="manual-play" aria-label={text.value.label}>
      <h2>{text.value.label}</h2>
      {slot !== undefined && <CurrentPhase slot={slot} />}
      <p class="muted">{slot === undefined ? text.value.introduction : text.value.again}</p>
      <div class="buttons">
        <ActionButton action={startAs('primary')} />
        <ActionButton action={startAs('backup')} />
        <ActionButton action={startAs('both')} />
      </div>
    </section>
  );
}

function CurrentPhase({ slot }: { readonly slot: ContestedSlot }) {
  const cluster = useCluster();
  const history = readSlotHistory(useRunEvents(), cluster.status.value.voters, slot);
  const players = listKnownPlayers(cluster);
  const held = requireControl(cluster).breakpoints.list();
  const phase = findCurrentPhase(held);
  const sent = phase === null ? manualPhases : manualPhases.slice(0, manualPhases.indexOf(phase));
  const advance: Action = {
    label: () => (phase === null ? text.value.releaseTimers : text.value.send(phaseNames[phase])),
    kind: () => 'main',
    disabledReason: ({ commands }) => commands.controlsDisabledReason(),
    perform: controlRun(({ breakpoints }, run) =>
      phase === null ? breakpoints.clear(run) : releasePhase(breakpoints, phase, run),
    ),
  };
  return (
    <>
      {phase !== null && (
        <div class="manual-players">
          {players.map((player) => (
            <ChoiceForm key={player} player={player} phase={phase} />
          ))}
        </div>
      )}
      {held.length > 0 && <ActionButton action={advance} />}
      {sent.length > 0 && <SlotPicture history={history} players={players} phases={sent} />}
    </>
  );
}

/** Starts a new run of four replicas in which the user has the role. */
function startAs(role: keyof typeof roles): Action {
  return {
    label: () => text.value.roles[role],
    disabledReason: ({ cluster }) => (cluster.nodes.value.length < 4 ? text.value.needsFour : null),
    perform: (stores) =>
      runScript(stores, async (stage) => {
        const { speed } = stage.status;
        const replicas = takeNodes(4, stage.nodes);
        await stage.stop();
        await startContestedSlot(
          stage,
          replicas,
          replicas.filter((_, i) => roles[role].includes(i)),
          { isSecret: false },
        );
        await stage.setSpeed(speed);
      }),
  };
}

/** Runs a script on the displayed run. Heal all, another script and the end of that run cancel it. */
async function runScript(
  { cluster, commands }: Stores,
  script: (stage: Stage) => Promise<void>,
): Promise<void> {
  const run = getRunId(cluster);
  const stage = new Stage(cluster);
  commands.setScript(() => stage.cancel());
  try {
    await script(stage);
  } catch (error) {
    await stage.releaseAll();
    if (!(error instanceof StageCancelledError) && stage.status.run === run) throw error;
  }
}

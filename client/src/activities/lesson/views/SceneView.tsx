import { FigureView } from '../../../figure/FigureView.js';
import { estimateWidth } from '../../../figure/shapes.js';
import { Button } from '../../../ui/Button.js';
import { PauseIcon, PlayIcon } from '../../../ui/icons.js';
import { stripMarkup } from '../../../ui/text/sentence.js';
import type { ExperimentSession } from '../experiment-session.js';
import type { FramePlayer } from '../frame.js';
import { markUpExampleValues } from '../step-text.js';
import { playerText } from '../text.js';
import type { ShownFigure } from '../use-snapshot.js';
import type { ExperimentControls } from './ExperimentView.js';
import { ColouredSentence } from './StepView.js';
import './scene.css';

/** The width up to which a headline keeps its fixed row, in the units of a figure. A class plan's may be wider. */
const maxTitleWidth = 560;

/** Maximum size of the figure's text, in rem. It stays below the headline's. */
const maxTextRem = 1.4;

/** What a click does, for each node that can be clicked. */
type NodeClicks = ReadonlyMap<string, () => void>;

type Props = {
  readonly headline: string | undefined;
  readonly figure: ShownFigure | null;
  /** The step's experiment, if any. Its trial replaces the headline, the figure and the clicks. */
  readonly experiment: ExperimentSession | null;
  readonly controls?: ExperimentControls | null;
  readonly clicks?: NodeClicks;
  /** The recording that the viewer can pause and scrub. */
  readonly player?: FramePlayer | undefined;
  /** A few words about the origin of the figure, such as "Simulated". */
  readonly note?: string | undefined;
  /** False if the page has no space for the row with the scrubber, the hint and the notes. */
  readonly hasStatus?: boolean;
  /** Whether the figure is incomplete or out of date. */
  readonly isBusy?: boolean;
};

/** Shows a headline and a figure. */
export function SceneView(props: Props) {
  const { headline, experiment, player, note, isBusy, hasStatus = true } = props;
  const text = playerText.value;
  const figure = experiment?.figure ?? props.figure;
  const warning = figure?.warning;
  const outcome = experiment?.outcome;
  const clicks = listClicks(props, figure?.run.voters ?? []);
  const title = outcome?.headline ?? (experiment?.player?.isPlaying.value ? text.running : (headline ?? ''));
  return (
    <div
      class={`panel scene ${warning === undefined ? '' : 'unsafe'}`}
      aria-busy={isBusy || experiment?.isBusy || figure === null}
      data-long-title={estimateWidth(stripMarkup(title)) > maxTitleWidth}
      data-experiment={experiment !== null}
      data-running={figure?.isRunning}
    >
      <h2 class={`scene-title ${outcome?.isViolation === true ? 'violated' : ''}`} aria-live="polite">
        <span>
          <ColouredSentence text={markUpExampleValues(title)} />
        </span>
      </h2>
      <FigureView
        getFigure={() => figure?.draw(figure.run) ?? null}
        label={text.figure}
        maxTextRem={maxTextRem}
        playback={figure?.stores?.cluster.status ?? figure?.run.nowMs}
        selectable={[...clicks.keys()]}
        onSelect={({ node = '' }) => clicks.get(node)?.()}
      />
      {hasStatus && (
        <div class="scene-status">
          {player !== undefined && player.frames.length > 1 ? (
            <Scrubber player={player} />
          ) : (
            clicks.size > 0 && <span class="scene-hint">{text.clickNode}</span>
          )}
          {warning !== undefined && <strong class="scene-warning">{warning}</strong>}
          {note !== undefined && <strong>{note}</strong>}
        </div>
      )}
    </div>
  );
}

function listClicks(
  { experiment, controls, clicks = new Map() }: Props,
  voters: readonly string[],
): NodeClicks {
  if (experiment === null || !controls || (controls.isShared && experiment.isPlaying)) return clicks;
  return new Map(
    voters.flatMap((node, position) => {
      const value = experiment.findClickedValue(position);
      return value === undefined ? [] : [[node, () => controls.choose(value)]];
    }),
  );
}

/** Pauses, plays and scrubs a recording. Renders nothing if it has only one frame. */
export function Scrubber({ player }: { readonly player: FramePlayer }) {
  const text = playerText.value;
  if (player.frames.length <= 1) return null;
  const isPlaying = player.isPlaying.value;
  const label = isPlaying ? text.pause : player.isAtEnd.value ? text.replay : text.play;
  return (
    <div class="scrubber">
      <Button
        kind="quiet"
        label={label}
        title={label}
        onClick={() => (isPlaying ? player.pause() : player.play())}
      >
        {isPlaying ? <PauseIcon /> : <PlayIcon />}
      </Button>
      <input
        type="range"
        aria-label={text.scrubber}
        max={player.frames.length - 1}
        value={player.index.value}
        onPointerDown={() => player.pause()}
        onInput={({ currentTarget }) => player.pause(currentTarget.valueAsNumber)}
      />
    </div>
  );
}

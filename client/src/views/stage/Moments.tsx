import { type Moment, placeOf, type Stretch, stretchesOf, timeOf } from '../../story/index.js';
import { runStrings } from '../../strings/index.js';
import { written } from '../cover/written.js';
import { tintOf } from '../protocols.js';
import { type Screen, useScreen } from '../screen.js';
import { reignVar } from '../theme.js';
import { cutText } from './say-cut.js';

/** The number of timeline events to label on wide and narrow screens. */
const named = { wide: 6, narrow: 2 } as const;
const narrowPx = 720;

/**
 * A timeline of the run's events at equal spacing, on which the user can go back to any time. `differsAt`
 * marks the position at which this branch first differs from its parent.
 */
export function Moments({ differsAt }: { readonly differsAt: number | null }) {
  const screen = useScreen();
  const text = runStrings.value.story;
  const { story } = screen.store.told.value;
  const { moments } = story;
  const past = screen.store.past.shown.value;
  if (moments.length === 0) return <div class="moments" />;
  const shownMax = innerWidth < narrowPx ? named.narrow : named.wide;
  const nowMs = screen.store.liveMs();
  const now = screen.app.recorded === undefined ? text.now : runStrings.value.recordings.end;
  const place = past === null ? moments.length : placeOf(moments, past.labMs, nowMs);
  const at = Math.floor(place);
  // Keep the displayed event and the one before it among the labelled ones.
  const first = Math.max(0, Math.min(moments.length - shownMax, at - 1));
  const shown = moments.slice(first, first + shownMax);
  const end = first + shown.length;
  const go = (to: number, isSearching = false): void =>
    to >= moments.length ? screen.goToNow() : screen.goBack(timeOf(moments, to, nowMs), isSearching);
  const rest = moments.length - end;
  return (
    <div
      class="moments"
      inert={screen.isWall}
      style={{ '--steps': shown.length, ...lanesOf(screen, stretchesOf(moments, nowMs, first, end)) }}
    >
      {first > 0 && <span class="moments-earlier">{text.earlier(first)}</span>}
      <input
        type="range"
        min={first}
        max={end}
        step="any"
        value={place}
        aria-label={text.time}
        aria-valuetext={past === null ? now : momentText(screen, moments[at])}
        onInput={({ currentTarget }) => go(Number(currentTarget.value), true)}
      />
      {differsAt !== null && differsAt >= first && differsAt <= end && (
        <span
          class="branch-difference"
          aria-hidden="true"
          style={{ '--share': (differsAt - first) / shown.length }}
        >
          ≠
        </span>
      )}
      <ol>
        {shown.map((moment, i) => (
          <li key={first + i} class={at === first + i ? 'shown' : ''}>
            <button type="button" onClick={() => go(first + i)}>
              {momentText(screen, moment)}
            </button>
          </li>
        ))}
        <li class={past === null ? 'shown' : ''}>
          <button type="button" onClick={() => screen.goToNow()}>
            {rest > 0 ? text.later(rest) : now}
          </button>
        </li>
      </ol>
    </div>
  );
}

/** Returns a label of two or three words for a timeline event. */
export function momentText(screen: Screen, moment: Moment | undefined): string {
  const text = runStrings.value.story.moments;
  const ofDecision = runStrings.value.decisionStory.moments;
  if (moment === undefined) return '';
  switch (moment.kind) {
    case 'decided':
      return moment.count === 1 ? written(moment.word.text) : text.words(moment.count);
    case 'struck':
      return text.struck(written(moment.word.text));
    case 'asks':
      return ofDecision.asks(screen.nameOf(moment.node));
    case 'proposes':
      return moment.isBound
        ? ofDecision.bound(written(moment.value))
        : ofDecision.proposes(written(moment.value));
    case 'chosen':
      return ofDecision.chosen(written(moment.value));
    case 'two-stories':
      return text.twoStories;
    case 'crashed':
      return text.crashed(moment.nodes.map((node) => screen.nameOf(node)));
    case 'cut':
      return cutText(screen, moment.links);
    case 'said':
      return moment.count === 1 ? written(moment.text) : text.words(moment.count);
    case 'all-have':
      return runStrings.value.broadcastStory.allHaveShort(written(moment.text));
    default:
      return text[moment.kind](screen.nameOf(moment.node));
  }
}

/**
 * Returns CSS gradients that colour the timeline by leader. The two lanes differ while two nodes act as
 * leader.
 */
function lanesOf(screen: Screen, stretches: readonly Stretch[]): { '--newest': string; '--oldest': string } {
  const [first, end] = [stretches[0]?.from ?? 0, stretches.at(-1)?.to ?? 1];
  const percent = (place: number): string => `${((place - first) / (end - first)) * 100}%`;
  const lane = (reignOf: (reigns: readonly number[]) => number | undefined): string => {
    const stops = stretches.map(({ from, to, reigns }) => {
      const reign = reignOf(reigns);
      const colour = reign === undefined ? 'var(--line)' : reignVar(tintOf(screen.profile, reign));
      return `${colour} ${percent(from)} ${percent(to)}`;
    });
    return `linear-gradient(to right, ${stops.join(', ')})`;
  };
  return { '--newest': lane((reigns) => reigns[0]), '--oldest': lane((reigns) => reigns.at(-1)) };
}

import { useEffect, useState } from 'preact/hooks';
import { strings } from '../../strings/index.js';
import { paceOfSlider, paces, sliderOfPace, slowdown } from '../model/pace.js';

/**
 * How long the slider shows a requested speed that has not taken effect, for example because it was rejected.
 */
const askedMs = 2000;

type Props = {
  readonly pace: number;
  readonly set: (pace: number) => void;
  /** The reason why the slider is disabled, or null. */
  readonly off: string | null;
};

/** A slider that sets the run's speed in preset steps, from real time to a thousand times slower. */
export function PaceSlider(props: Props) {
  const text = strings.value.bar;
  const { pace, off } = props;
  const [asked, setAsked] = useState<number | null>(null);
  const isOn = asked !== null && sliderOfPace(pace) === asked;
  useEffect(() => {
    if (asked === null) return undefined;
    // Keep a newer request that another key press has made in the meantime.
    const forget = (): void => setAsked((now) => (now === asked ? null : now));
    if (isOn) {
      forget();
      return undefined;
    }
    const timer = setTimeout(forget, askedMs);
    return () => clearTimeout(timer);
  }, [asked, isOn]);
  const place = asked ?? sliderOfPace(pace);
  const shown = paceWords(asked === null ? pace : paceOfSlider(asked));
  return (
    <label class="pace" title={off ?? undefined}>
      <span>{text.pace}</span>
      <input
        type="range"
        min={0}
        max={paces.length - 1}
        value={place}
        disabled={off !== null}
        aria-label={text.pace}
        aria-valuetext={shown}
        onInput={(event) => setAsked(Number(event.currentTarget.value))}
        onChange={(event) => props.set(paceOfSlider(Number(event.currentTarget.value)))}
      />
      <output>{shown}</output>
    </label>
  );
}

/** Formats a speed for display, such as `real time` or `20× slower`. */
export function paceWords(pace: number): string {
  const times = slowdown(pace);
  return times === 1 ? strings.value.bar.realTime : strings.value.bar.slower(times);
}

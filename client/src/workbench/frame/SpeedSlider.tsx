import { useEffect, useState } from 'preact/hooks';
import { sliderPositionToSpeed, slowdownFactor, speedSteps, speedToSliderPosition } from '../setup/speed.js';
import { runControlsText } from '../text.js';
import './bar.css';

/**
 * How long the slider shows a requested speed that has not taken effect, for example because it was rejected.
 */
const pendingTimeoutMs = 2000;

type Props = {
  readonly speed: number;
  readonly set: (speed: number) => void;
};

/** A slider that sets the run's speed in preset steps, from real time to a thousand times slower. */
export function SpeedSlider(props: Props) {
  const text = runControlsText.value;
  const { speed } = props;
  const [requested, setRequested] = useState<number | null>(null);
  const isOn = requested !== null && speedToSliderPosition(speed) === requested;
  useEffect(() => {
    if (requested === null) return undefined;
    // Keep a newer request that another key press has made in the meantime.
    const forget = (): void => setRequested((now) => (now === requested ? null : now));
    if (isOn) {
      forget();
      return undefined;
    }
    const timer = setTimeout(forget, pendingTimeoutMs);
    return () => clearTimeout(timer);
  }, [requested, isOn]);
  const position = requested ?? speedToSliderPosition(speed);
  const shown = formatSpeed(requested === null ? speed : sliderPositionToSpeed(requested));
  return (
    <label class="speed">
      <span>{text.speed}</span>
      <input
        type="range"
        min={0}
        max={speedSteps.length - 1}
        value={position}
        aria-label={text.speed}
        aria-valuetext={shown}
        onInput={(event) => setRequested(Number(event.currentTarget.value))}
        onChange={(event) => props.set(sliderPositionToSpeed(Number(event.currentTarget.value)))}
      />
      <output>{shown}</output>
    </label>
  );
}

/** Formats a speed for display, such as `real time` or `20× slower`. */
export function formatSpeed(speed: number): string {
  const times = slowdownFactor(speed);
  return times === 1 ? runControlsText.value.realTime : runControlsText.value.slower(times);
}

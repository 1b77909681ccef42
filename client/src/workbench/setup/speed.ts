import { signal } from '@preact/signals';

/** The speed of the next run, where 1 is real time. The default is slow enough to read the messages' labels. */
export const chosenSpeed = signal(1 / 40);

/** The speeds that the slider offers, from a thousand times slower to real time. */
export const speedSteps: readonly number[] = [1000, 320, 160, 80, 40, 20, 10, 5, 2, 1].map(
  (times) => 1 / times,
);

/**
 * Returns the slider position whose speed is nearest by ratio, because a script may set a speed between two
 * steps.
 */
export function speedToSliderPosition(speed: number): number {
  const distances = speedSteps.map((each) => Math.abs(Math.log(each / speed)));
  return distances.indexOf(Math.min(...distances));
}

export function sliderPositionToSpeed(position: number): number {
  return speedSteps[Math.min(speedSteps.length - 1, Math.max(0, Math.round(position)))] ?? 1;
}

/**
 * Returns how many times slower than real time a speed is, rounded for display to values such as 1, 2, 40 or
 * 250.
 */
export function slowdownFactor(speed: number): number {
  const times = 1 / speed;
  if (times < 10) return Math.max(1, Math.round(times));
  const digit = 10 ** (Math.floor(Math.log10(times)) - 1);
  return Math.round(times / digit) * digit;
}

import { describe, expect, it } from 'vitest';
import { sliderPositionToSpeed, slowdownFactor, speedSteps, speedToSliderPosition } from './speed.js';

describe('speed slider', () => {
  it('steps through the preset speeds from 1/1000 to real time', () => {
    expect(sliderPositionToSpeed(speedSteps.length - 1)).toBe(1);
    expect(slowdownFactor(sliderPositionToSpeed(0))).toBe(1000);
    for (const speed of speedSteps) expect(sliderPositionToSpeed(speedToSliderPosition(speed))).toBe(speed);
  });

  it('snaps a speed between two steps to the nearest step', () => {
    expect(sliderPositionToSpeed(speedToSliderPosition(1 / 18))).toBe(1 / 20);
    expect(sliderPositionToSpeed(speedToSliderPosition(1 / 900))).toBe(1 / 1000);
  });
});

/** Returns whether this is a phone or a tablet. Those suspend every tab in the background, and lock their screens. */
export function isMobileDevice(): boolean {
  return matchMedia('(pointer: coarse)').matches;
}

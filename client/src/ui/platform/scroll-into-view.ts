/** A ref callback that scrolls its element into view once. On a phone, the diagram can push it off the screen. */
export function scrollIntoView(element: Element | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

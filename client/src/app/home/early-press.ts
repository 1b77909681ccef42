/** The controls whose presses the script in `index.html` records while they are part of a still page. */
const controls = 'button, summary, [role=button]';

/**
 * Reads which control of a still part of the page was pressed, if any. Returns a function that presses the same
 * control in the live part, which has the same controls in the same order.
 */
export function takeEarlyPress(still: Element | null): (live: Element | null) => void {
  const index = [...(still?.querySelectorAll(controls) ?? [])].findIndex(
    (control) => control.hasAttribute('aria-busy') && control.closest('[data-still]') === still,
  );
  return (live) => {
    const control = live?.querySelectorAll(controls)[index];
    control?.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
  };
}

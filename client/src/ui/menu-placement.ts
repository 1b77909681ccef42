import type { Size } from './hooks/observers.js';

/** The distance in pixels between a menu and its button, and between a menu and the edges of the window. */
const gapPx = 6;

type Edges = Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>;
type Placement = { readonly left: number; readonly top: number; readonly maxHeight: number };

/**
 * Returns the position of a menu in the window, in pixels. The menu opens below its button unless it does not
 * fit there and there is more space above. It extends towards the middle of the window.
 */
export function placeMenu(button: Edges, menu: Size, viewport: Size): Placement {
  const spaceAbove = button.top - 2 * gapPx;
  const spaceBelow = viewport.height - button.bottom - 2 * gapPx;
  const opensUpwards = menu.height > spaceBelow && spaceAbove > spaceBelow;
  const aligned = button.left + button.right > viewport.width ? button.right - menu.width : button.left;
  return {
    left: Math.max(gapPx, Math.min(aligned, viewport.width - gapPx - menu.width)),
    top: opensUpwards ? button.top - gapPx - Math.min(menu.height, spaceAbove) : button.bottom + gapPx,
    maxHeight: opensUpwards ? spaceAbove : spaceBelow,
  };
}

/** Returns the position of a menu beside its anchor, on the side with more space and entirely in the window. */
export function placeMenuBeside(anchor: Edges, menu: Size, viewport: Size): Placement {
  const left =
    anchor.left + anchor.right > viewport.width ? anchor.left - gapPx - menu.width : anchor.right + gapPx;
  return {
    left: Math.max(gapPx, Math.min(left, viewport.width - gapPx - menu.width)),
    top: Math.max(gapPx, Math.min(anchor.top, viewport.height - gapPx - menu.height)),
    maxHeight: viewport.height - 2 * gapPx,
  };
}

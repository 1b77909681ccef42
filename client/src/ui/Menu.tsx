import { type ComponentChildren, createContext } from 'preact';
import { useContext, useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import './styles/menu.css';
import type { Size } from './hooks/observers.js';

type Props = {
  /** The content of the button that opens the menu, which a chevron follows. Without it, the button shows ⋯. */
  readonly title?: ComponentChildren;
  /** An accessible label, for when the title does not name the menu. */
  readonly label?: string;
  readonly children: ComponentChildren;
};

/**
 * A pop-up menu for less frequent actions, which always fits in the window. It closes on Escape, when the user
 * clicks or tabs outside it, and when one of its buttons or links is activated. Other controls leave it open.
 */
export function Menu(props: Props) {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLElement>(null);
  return (
    <details class="menu" open={isOpen}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: a summary is a button */}
      <summary
        ref={button}
        class={props.title === undefined ? 'button' : 'button has-chevron'}
        aria-label={props.label}
        title={props.label}
        onClick={(event) => {
          // The browser's own toggle could paint the panel before it has been positioned.
          event.preventDefault();
          setOpen(!isOpen);
        }}
      >
        {props.title ?? '⋯'}
      </summary>
      <MenuPanel isOpen={isOpen} getOpener={() => button.current} onClose={() => setOpen(false)}>
        {props.children}
      </MenuPanel>
    </details>
  );
}

type ContextMenuProps = Pick<PanelProps, 'dropsDown' | 'onClose' | 'children'> & {
  readonly label: string;
  readonly anchor: DOMRect;
};

/** An open menu beside something that the user has clicked. It takes the focus, and returns it on closing. */
export function ContextMenu({ label, ...panel }: ContextMenuProps) {
  const [opener] = useState(document.activeElement);
  const canFocus = opener instanceof HTMLElement || opener instanceof SVGElement;
  return (
    <div class="menu context-menu" role="dialog" aria-label={label}>
      <MenuPanel {...panel} isOpen getOpener={() => (canFocus ? opener : null)} />
    </div>
  );
}

const OpenSubmenu = createContext<readonly [id: string | null, setId: (id: string | null) => void]>([
  null,
  () => undefined,
]);

type SubmenuProps = {
  readonly title: string;
  /** A second line under the title. */
  readonly description?: string | undefined;
  /** Makes it an ordinary item while it is closed. Replacing the item instead would lose a press that has begun. */
  readonly onChoose?: (() => void) | undefined;
  readonly children: ComponentChildren;
};

/** A menu item that replaces the menu's content with its children. Submenus cannot be nested. */
export function Submenu({ title, description, onChoose, children }: SubmenuProps) {
  const id = useId();
  const [openId, setOpenId] = useContext(OpenSubmenu);
  const isOpen = openId === id;
  const isOrdinary = !isOpen && onChoose !== undefined;
  useLayoutEffect(() => (isOpen ? () => setOpenId(null) : undefined), [isOpen]);
  return (
    <div class={isOpen ? 'submenu open' : 'submenu'}>
      <button
        type="button"
        class={isOrdinary ? 'button' : 'button keeps-menu-open'}
        aria-expanded={isOrdinary ? undefined : isOpen}
        aria-describedby={description && id}
        onClick={isOrdinary ? onChoose : () => setOpenId(isOpen ? null : id)}
      >
        {description === undefined ? (
          title
        ) : (
          <div>
            {title}
            <small id={id} aria-hidden="true">
              {description}
            </small>
          </div>
        )}
        {!isOrdinary && <span aria-hidden="true">{isOpen ? '‹' : '›'}</span>}
      </button>
      {isOpen && children}
    </div>
  );
}

type PanelProps = {
  readonly isOpen: boolean;
  /** What the panel is placed beside. Without it, the panel drops down from its opener. */
  readonly anchor?: DOMRect;
  /** Places the panel below or above the anchor instead. */
  readonly dropsDown?: boolean;
  readonly getOpener: () => HTMLElement | SVGElement | null;
  readonly onClose: (reason: 'chosen' | 'dismissed') => void;
  readonly children: ComponentChildren;
};

function MenuPanel(props: PanelProps) {
  const panel = useRef<HTMLDivElement>(null);
  const submenu = useState<string | null>(null);
  const [openId, setOpenId] = submenu;
  useLayoutEffect(() => {
    if (props.isOpen && panel.current !== null) return trackOpenMenu(panel.current, props);
    return setOpenId(null);
  }, [props.isOpen, props.anchor]);
  return (
    <div ref={panel} class={openId === null ? 'panel' : 'panel shows-submenu'} tabIndex={-1}>
      <OpenSubmenu.Provider value={submenu}>{props.children}</OpenSubmenu.Provider>
    </div>
  );
}

/** Keeps an open menu's panel in place, and reports when it should close. Returns a function that stops doing so. */
function trackOpenMenu(
  panel: HTMLElement,
  { anchor, dropsDown, getOpener, onClose }: PanelProps,
): () => void {
  const listeners = new AbortController();
  const { signal } = listeners;
  const options = { capture: true, signal };
  const opener = getOpener();
  const position = (): void => {
    if (anchor !== undefined) positionPanel(panel, anchor, dropsDown ? placeMenu : placeMenuBeside);
    else if (opener !== null) positionPanel(panel, opener.getBoundingClientRect(), placeMenu);
  };
  let isChosen = false;
  const closeIfOutside = ({ target }: Event): void => {
    if (!isChosen && target instanceof Node && !panel.parentElement?.contains(target)) onClose('dismissed');
  };
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return moveFocus(panel, event);
    // Otherwise a dialog around the menu would close too.
    event.preventDefault();
    onClose('dismissed');
    listeners.abort();
    opener?.focus();
  };
  const onClick = ({ target }: Event): void => {
    const item = target instanceof Element ? target.closest('button, a') : null;
    isChosen = item?.closest('[aria-disabled="true"], .keeps-menu-open') === null;
    if (isChosen) opener?.focus();
  };
  position();
  if (anchor !== undefined) panel.focus({ preventScroll: true });
  addEventListener('resize', position, options);
  addEventListener('scroll', position, options);
  addEventListener('pointerdown', closeIfOutside, options);
  addEventListener('focusin', closeIfOutside, options);
  addEventListener('keydown', onKey, options);
  // The focus returns before the item's own handler runs, which may move it. The menu closes afterwards.
  panel.addEventListener('click', onClick, options);
  panel.addEventListener('click', () => isChosen && onClose('chosen'), { signal });
  const contentChanges = new MutationObserver(position);
  contentChanges.observe(panel, { childList: true, subtree: true, attributeFilter: ['open'] });
  return () => {
    listeners.abort();
    contentChanges.disconnect();
  };
}

/** Moves the focus between a menu's items with the up and down arrows. */
function moveFocus(panel: HTMLElement, event: KeyboardEvent): void {
  const focused = document.activeElement;
  if (!['ArrowDown', 'ArrowUp'].includes(event.key) || focused?.matches('input, select')) return;
  event.preventDefault();
  const items = [...panel.querySelectorAll<HTMLElement>('button, a')].filter((item) => item.offsetWidth > 0);
  const current = focused instanceof HTMLElement ? items.indexOf(focused) : -1;
  items.at(event.key === 'ArrowUp' ? Math.max(current, 0) - 1 : (current + 1) % items.length)?.focus();
}

function positionPanel(panel: HTMLElement, anchor: DOMRect, place: typeof placeMenu): void {
  const { clientWidth, clientHeight } = document.documentElement;
  const { left, top, maxHeight } = place(
    anchor,
    { width: panel.offsetWidth, height: panel.scrollHeight + panel.offsetHeight - panel.clientHeight },
    { width: clientWidth, height: clientHeight },
  );
  // A transformed or contained ancestor moves the origin of fixed positions, so measure the origin.
  Object.assign(panel.style, { left: '0', top: '0', maxHeight: `${maxHeight}px` });
  const origin = panel.getBoundingClientRect();
  Object.assign(panel.style, { left: `${left - origin.left}px`, top: `${top - origin.top}px` });
}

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
function placeMenuBeside(anchor: Edges, menu: Size, viewport: Size): Placement {
  const left =
    anchor.left + anchor.right > viewport.width ? anchor.left - gapPx - menu.width : anchor.right + gapPx;
  return {
    left: Math.max(gapPx, Math.min(left, viewport.width - gapPx - menu.width)),
    top: Math.max(gapPx, Math.min(anchor.top, viewport.height - gapPx - menu.height)),
    maxHeight: viewport.height - 2 * gapPx,
  };
}

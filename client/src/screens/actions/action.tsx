import type { ComponentChildren, ComponentProps } from 'preact';
import type { Stores } from '../../stores/index.js';
import { useStores } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';

/** Something that the user can do. One definition drives its button, its shortcut and the shortcut help. */
export type Action = {
  readonly label: (stores: Stores) => string;
  /** The button's tooltip. */
  readonly title?: (stores: Stores) => string;
  readonly shortcut?: Shortcut;
  /** Whether this page offers the action at all. If not, it has no button, shortcut or help. */
  readonly isAvailable?: (stores: Stores) => boolean;
  /** Returns why the action cannot be performed right now, or null if it can. */
  readonly disabledReason?: (stores: Stores) => string | null;
  /** `key` is the key that was pressed, or null for a click on the button. */
  readonly perform: (stores: Stores, key: string | null) => void;
};

export type Shortcut = {
  /** Values of `KeyboardEvent.key` on a Latin keyboard layout. */
  readonly keys: readonly string[];
  /** The description in the shortcut help. The default is the action's label. */
  readonly help?: () => string;
  /** An extra condition for the key. While it is false, the key press is left to the browser. */
  readonly when?: (stores: Stores, key: string) => boolean;
  /** The dialog that the action opens and closes. An open dialog blocks other shortcuts, except Escape. */
  readonly togglesDialog?: string;
};

export function isActionAvailable(action: Action, stores: Stores): boolean {
  return action.isAvailable?.(stores) ?? true;
}

/** Returns the action that a key press triggers, or undefined if there is none. */
export function findActionForKey(
  actions: readonly Action[],
  stores: Stores,
  key: string,
): Action | undefined {
  const dialog = stores.navigation.overlay.value;
  return actions.find((action) => {
    const { shortcut } = action;
    if (shortcut === undefined || !shortcut.keys.includes(key)) return false;
    if (dialog !== null && key !== 'Escape' && shortcut.togglesDialog !== dialog) return false;
    return (
      isActionAvailable(action, stores) &&
      (action.disabledReason?.(stores) ?? null) === null &&
      (shortcut.when?.(stores, key) ?? true)
    );
  });
}

/** The button of an action. It shows the action's label unless it has children. */
export function ActionButton(props: {
  readonly action: Action;
  readonly kind?: NonNullable<ComponentProps<typeof Button>['kind']>;
  readonly children?: ComponentChildren;
}) {
  const stores = useStores();
  const { action, kind = 'plain' } = props;
  if (!isActionAvailable(action, stores)) return null;
  return (
    <Button
      kind={kind}
      title={action.title?.(stores)}
      disabledReason={action.disabledReason?.(stores)}
      onClick={() => action.perform(stores, null)}
    >
      {props.children ?? action.label(stores)}
    </Button>
  );
}

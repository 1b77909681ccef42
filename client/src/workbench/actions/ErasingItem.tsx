import { Submenu } from '../../ui/Menu.js';
import { useStores } from '../stores/index.js';
import { type Action, ActionButton, isActionAvailable, performAction } from './action.js';
import { actionText } from './action.text.js';

type Props = {
  readonly action: Action;
  readonly title: string;
  readonly description?: string | undefined;
  /** Whether the action would erase the group's work now. */
  readonly erases: boolean;
  /** The label of the button that confirms. The default is the action's label. */
  readonly confirmation?: string;
};

/** A menu item that asks for confirmation if its action would erase the group's work. */
export function ErasingItem({ action, title, description, erases, confirmation }: Props) {
  const stores = useStores();
  if (!isActionAvailable(action, stores)) return null;
  return (
    <Submenu
      title={title}
      description={description}
      onChoose={erases ? undefined : () => performAction(action, stores)}
    >
      <p role="alert">{actionText.value.erases}</p>
      <ActionButton action={{ ...action, kind: () => 'main' }}>{confirmation}</ActionButton>
    </Submenu>
  );
}

import { Button } from '../../ui/Button.js';
import { useIsLarge } from '../../ui/hooks/useIsNarrow.js';
import { actionText } from '../actions/action.text.js';
import { useStores } from '../stores/index.js';

/** Opens the panels on a screen that is too small to show them beside the picture. */
export function PanelsButton() {
  const { navigation } = useStores();
  if (useIsLarge()) return null;
  return <Button onClick={() => navigation.toggleOverlay('panels')}>{actionText.value.panels}</Button>;
}

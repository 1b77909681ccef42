import { Button } from '../../ui/Button.js';
import { useStores } from '../../workbench/stores/index.js';
import { roomSettingsText } from './text.js';

export function SettingsButton() {
  const { navigation } = useStores();
  return (
    <Button kind="quiet" onClick={() => navigation.toggleOverlay('settings')}>
      {roomSettingsText.value.title}…
    </Button>
  );
}

import { lackingMajority } from '../../api/majorities.js';
import { isolated, runStrings } from '../../strings/index.js';
import { backAsNew, takeBack } from '../model/back-as-new.js';
import { Button } from '../parts/Button.js';
import { Sentence } from '../parts/Sentence.js';
import { useScreen } from '../screen.js';

/**
 * A notice about voters that lost their identity and rejoined as new nodes, with a button for the host to
 * make them voters again.
 */
export function BackAsNew() {
  const screen = useScreen();
  const text = runStrings.value.gone;
  const { status, quorate } = screen.app;
  const back = backAsNew(screen.tabs, status.value.voters);
  if (back.size === 0 || screen.isWall || screen.store.past.shown.value !== null) return null;
  const here = new Set(screen.tabs.filter(({ presence }) => presence === 'here').map(({ id }) => id));
  const isStuck = lackingMajority(status.value, (id) => here.has(id)) !== null;
  return (
    <div class="stage-note" role="status">
      <p class="why">
        <Sentence text={text.voters([...back.values()].map(({ name }) => isolated(name)))} />{' '}
        {screen.mayDrive && !screen.reconfigures && text.stopFirst}
      </p>
      {screen.mayDrive && screen.reconfigures && (
        <Button
          kind={isStuck ? 'fault' : 'main'}
          onClick={() => screen.act(() => takeBack(quorate, screen.run))}
        >
          {isStuck ? text.startAnew : text.giveBack}
        </Button>
      )}
    </div>
  );
}

import { timeOf } from '../../story/index.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../parts/Button.js';
import { Tabs } from '../parts/Tabs.js';
import { useScreen } from '../screen.js';
import { OtherWays } from './OtherWays.js';
import { nameOf } from './say-done.js';
import type { Standing } from './standing.js';

/**
 * The playground's branch controls: buttons that create a branch, a tab for each branch once there are two,
 * and a warning if the run no longer fits in the URL.
 */
export function Branches({ standing }: { readonly standing: Standing | null }) {
  const screen = useScreen();
  const text = runStrings.value.branches;
  const { lab } = screen.app;
  if (lab === null || lab.exercise !== null) return null;
  const branches = lab.branches.value;
  return (
    <div class="other-ways">
      {!screen.isWall && <OtherWays lab={lab} />}
      {branches.length > 1 && (
        <Tabs
          label={text.title}
          of={branches.map((branch) => [String(branch.id), nameOf(screen, branch)])}
          shown={String(branches.find(({ isShown }) => isShown)?.id)}
          show={(id) => screen.act(() => lab.show(Number(id)))}
        />
      )}
      {standing !== null && <Against {...standing} />}
      {lab.isTooLong.value && <p role="status">{text.tooLong}</p>}
    </div>
  );
}

function Against({ said, place }: Standing) {
  const screen = useScreen();
  const { store } = screen;
  if (place === null) return <p role="status">{said}</p>;
  return (
    <p role="status">
      <span class="branch-difference" aria-hidden="true">
        ≠
      </span>{' '}
      {said}{' '}
      <Button
        kind="quiet"
        onClick={() => screen.goBack(timeOf(store.now.value.story.moments, place, store.liveMs()))}
      >
        {runStrings.value.branches.see}
      </Button>
    </p>
  );
}

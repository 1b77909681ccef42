import { convertTimelinePositionToTime } from '../../model/narration/index.js';
import { useScreen } from '../../screens/screen.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { Tabs } from '../../ui/Tabs.js';
import { BranchButtons } from './BranchButtons.js';
import type { BranchComparison } from './branch-comparison.js';
import { getBranchLabel } from './describe-action.js';

/**
 * The controls for the playground's branches (alternative histories of a simulation): buttons that create
 * one, a tab for each, and a warning if they no longer fit in the URL.
 */
export function BranchControls({ comparison }: { readonly comparison: BranchComparison | null }) {
  const screen = useScreen();
  const text = runStrings.value.branches;
  const { playground } = screen.app;
  if (playground === null || playground.challenge !== null) return null;
  const branches = playground.branches.value;
  return (
    <div class="branch-controls">
      {!screen.isProjector && <BranchButtons playground={playground} />}
      {branches.length > 1 && (
        <Tabs
          label={text.title}
          of={branches.map((branch) => [String(branch.id), getBranchLabel(screen, branch)])}
          shown={String(branches.find(({ isShown }) => isShown)?.id)}
          show={(id) => screen.act(() => playground.show(Number(id)))}
        />
      )}
      {comparison !== null && <ComparisonLine {...comparison} />}
      {playground.isTooLong.value && <p role="status">{text.tooLong}</p>}
    </div>
  );
}

function ComparisonLine({ description, position }: BranchComparison) {
  const screen = useScreen();
  const { store } = screen;
  if (position === null) return <p role="status">{description}</p>;
  return (
    <p role="status">
      <span class="branch-difference" aria-hidden="true">
        ≠
      </span>{' '}
      {description}{' '}
      <Button
        kind="quiet"
        onClick={() =>
          screen.showTime(
            convertTimelinePositionToTime(store.now.value.narration.events, position, store.liveMs()),
          )
        }
      >
        {runStrings.value.branches.see}
      </Button>
    </p>
  );
}

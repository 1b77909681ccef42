import type { ComponentChildren } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import type { SelectHandler } from '../figure/ShapeView.js';
import { useIsLarge } from '../ui/hooks/media-queries.js';
import { NoticeArea } from '../ui/Notice.js';
import { ActionBar } from './actions/ActionBar.js';
import { ActionButton } from './actions/action.js';
import { isShowingNow, replaySlowly } from './actions/run-actions.js';
import { SubjectMenu } from './actions/SubjectMenu.js';
import { Slot } from './feature.js';
import { Headline } from './headline/Headline.js';
import { Timeline } from './headline/Timeline.js';
import { Inspector } from './inspector/Inspector.js';
import { Panels } from './panels/Panels.js';
import { LogsPicture, NodesPicture } from './picture/ClusterPicture.js';
import { useStores } from './stores/index.js';
import './cluster-view.css';

type Props = {
  /** Replaces the sentence about what has just happened. */
  readonly sentence?: ComponentChildren;
  /** Replaces the action bar. */
  readonly actions?: ComponentChildren;
  /** Replaces the menus of nodes and messages. */
  readonly onSelect?: SelectHandler;
};

/** The cluster screen: one sentence, the nodes, their logs and the actions. A laptop adds a timeline and panels. */
export function ClusterView({ sentence, actions = <ActionBar />, onSelect }: Props) {
  const { selection, viewStore } = useStores();
  const isLarge = useIsLarge();
  const isInspecting = selection.inspected.value !== null;
  const suggestion = (
    <div class="cluster-suggestion">
      <Slot name="suggestion" />
    </div>
  );
  return (
    <main class="cluster-view">
      <header>
        <div class="cluster-caption">
          {sentence ?? <Headline />}
          <NoticeArea />
        </div>
        {sentence === undefined && <Slot name="headlineControls" />}
      </header>
      <ClusterScene onSelect={onSelect ?? ((subject, anchor) => selection.openMenu(subject, anchor))}>
        {isLarge ? (
          <div class="cluster-side">
            {suggestion}
            {isInspecting ? <Inspector /> : <Panels />}
          </div>
        ) : undefined}
      </ClusterScene>
      {!isLarge && suggestion}
      {!isLarge && isInspecting && <Inspector />}
      {(isLarge || viewStore.isFinished) && <Timeline />}
      <footer>
        {actions}
        {isLarge && <ReplayButton />}
      </footer>
      <SubjectMenu />
    </main>
  );
}

/** The nodes, with their logs or the given panel below or beside them. It fills its container. */
export function ClusterScene({
  onSelect,
  children,
}: {
  readonly onSelect?: SelectHandler | undefined;
  readonly children?: ComponentChildren;
}) {
  // The pictures follow their own signals. New elements would draw them again whenever the page renders.
  const handler = useRef(onSelect);
  handler.current = onSelect;
  const isSelectable = onSelect !== undefined;
  const [nodes, logs] = useMemo(() => {
    const select: SelectHandler = (subject, anchor) => handler.current?.(subject, anchor);
    return [<NodesPicture onSelect={isSelectable ? select : undefined} />, <LogsPicture />];
  }, [isSelectable]);
  return (
    <div class="cluster-scene">
      <div>
        {nodes}
        {children ?? logs}
      </div>
    </div>
  );
}

/** While an earlier time is shown, the action bar has this button. */
function ReplayButton() {
  return isShowingNow(useStores()) ? <ActionButton action={replaySlowly} /> : null;
}

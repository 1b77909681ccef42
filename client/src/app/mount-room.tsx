import type { FunctionComponent } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { HomePage, InvitationPage } from '../classroom/home/HomePage.js';
import { homeText } from '../classroom/home/text.js';
import { commonText } from '../ui/text/common.text.js';
import { completeTranslations, deferTranslations } from '../ui/text/language.js';
import { ActionButton } from '../workbench/actions/action.js';
import { requireConnection } from '../workbench/stores/connection.js';
import { createStores, type Stores, useConnection } from '../workbench/stores/index.js';
import { mountCluster } from './mount.js';
import { preloadStartingScreen } from './starting-screen.js';
import { followTraceScope } from './trace-scope.js';

/** Renders the page of a tab that opens or joins a room. */
export function mountRoomPage(sources: Stores<'cluster' | 'room' | 'connection'>, element: Element): void {
  const stores = createStores(sources);
  followTraceScope(stores);
  deferTranslations();
  mountCluster(stores, element, { home: <Home /> });
}

const loadDemo = async () => (await import('./demo/DemoPanel.js')).DemoPanel;
const loadSaveButton = async () => {
  const { saveRecord } = await import('../classroom/record/save-record.js');
  return () => <ActionButton action={saveRecord} />;
};

/** The page before a tab enters a room. A student with an invitation link downloads only the join form. */
function Home() {
  const isInvited = requireConnection(useConnection()).invitedTo !== null;
  useLayoutEffect(() => (isInvited ? undefined : preloadStartingScreen()), [isInvited]);
  if (isInvited) return <InvitationPage />;
  return <HomePage demo={<Lazy load={loadDemo} />} saveButton={<Lazy load={loadSaveButton} isQuiet />} />;
}

/** Renders a component from a lazily loaded chunk, or a message if the chunk fails to load. `isQuiet` omits the message. */
function Lazy({
  load,
  isQuiet = false,
}: {
  readonly load: () => Promise<FunctionComponent>;
  readonly isQuiet?: boolean;
}) {
  const [loaded, setLoaded] = useState<{ readonly Content: FunctionComponent } | 'failed' | null>(null);
  useEffect(() => {
    Promise.all([load(), completeTranslations()]).then(
      ([Content]) => setLoaded({ Content }),
      (cause: unknown) => {
        console.warn('A part of the home page could not be loaded:', cause);
        setLoaded('failed');
      },
    );
  }, [load]);
  if (loaded !== null && loaded !== 'failed') return <loaded.Content />;
  if (isQuiet) return null;
  return (
    <p class="muted" role="status">
      {loaded === null ? commonText.value.working : homeText.value.notLoaded}
    </p>
  );
}

import { signal } from '@preact/signals';
import type { FunctionComponent } from 'preact';
import { parseRoute } from '../ui/platform/routes.js';
import { completeTranslations } from '../ui/text/language.js';
import { didFeaturesFail, features } from '../workbench/feature.js';
import type { Stores } from '../workbench/stores/index.js';
import { getRoomInfo, isHost, isStudyGroup } from '../workbench/stores/room.js';

const loaded = signal<FunctionComponent | null>(null);
const importScreen = () => import('../classroom/groups/StartingCluster.js');

/** Loads the screen that follows "Start a cluster". It is not part of the first download, which a friend needs to join. */
export function preloadStartingScreen(): void {
  Promise.all([importScreen(), completeTranslations()]).then(
    ([{ StartingCluster }]) => {
      loaded.value = StartingCluster;
    },
    (cause: unknown) => console.warn('The picture of a starting cluster could not be loaded:', cause),
  );
}

/** Returns that screen while this tab opens its cluster's room, until the room's own screens take over. */
export function getStartingScreen({ connection, room }: Stores): FunctionComponent | null {
  const page = connection?.page.value;
  if (page !== 'joining' && (page !== 'room' || features.value.length > 0)) return null;
  if (connection?.obstacle.value || didFeaturesFail.value) return null;
  const [route, info] = [parseRoute(), getRoomInfo(room)];
  const isFounder =
    (route.page === 'host' && route.start === 'cluster') ||
    (isHost(room) && isStudyGroup(room) && info?.lastProtocol === null);
  return isFounder ? loaded.value : null;
}

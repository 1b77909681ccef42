import type { Screen } from '../screen.js';

/** How a user enters a room: as its host, as a named participant or as a spectator. */
export type Way =
  | { readonly host: string }
  | { readonly room: string; readonly key: string | null; readonly name: string }
  | { readonly room: string; readonly key: string | null; readonly watch: true };

/**
 * Enters a room from the home page. It first pushes the room's URL to the browser history, so that Back
 * returns to the home page and a reload continues with the same code and name.
 */
export function enter(screen: Screen, way: Way): void {
  history.pushState(null, '', searchOf(way));
  screen.act(() => {
    if ('host' in way) return screen.app.host(way.host);
    return 'watch' in way
      ? screen.app.watch(way.room, way.key)
      : screen.app.join(way.room, way.name, way.key);
  });
}

function searchOf(way: Way): string {
  if ('host' in way) return `?${new URLSearchParams({ host: '1', name: way.host })}`;
  const asked = 'watch' in way ? { watch: '1' } : { name: way.name };
  const key = way.key === null ? {} : { key: way.key };
  return `?${new URLSearchParams({ room: way.room, ...asked, ...key })}`;
}

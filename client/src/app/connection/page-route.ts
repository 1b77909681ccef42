/**
 * The page that a URL requests: hosting a room, joining one, watching one, or the home page. `key` comes from
 * an invitation link and identifies the room's host; it is null if the link has none.
 */
export type PageRoute =
  | { readonly page: 'home'; readonly room: string | null; readonly key: string | null }
  | { readonly page: 'host'; readonly name: string; readonly room: null }
  | { readonly page: 'join'; readonly room: string; readonly name: string; readonly key: string | null }
  | { readonly page: 'watch'; readonly room: string; readonly key: string | null };

export function parseRoute(search: string): PageRoute {
  const params = new URLSearchParams(search);
  const name = params.get('name');
  const room = params.get('room');
  const key = params.get('key');
  if (params.get('host') === '1' && name !== null) return { page: 'host', name, room: null };
  if (room !== null && params.get('watch') === '1') return { page: 'watch', room, key };
  if (room !== null && name !== null) return { page: 'join', room, name, key };
  return { page: 'home', room, key: room === null ? null : key };
}

/**
 * Parses the `mesh=N` URL parameter: the largest room in which every tab links to every other. Tests set it
 * low to get a partial mesh in a small room. Returns undefined if it is missing or invalid.
 */
export function parseFullMeshLimit(search: string): number | undefined {
  const given = Number(new URLSearchParams(search).get('mesh') ?? Number.NaN);
  return Number.isSafeInteger(given) && given > 0 ? given : undefined;
}

/**
 * Builds the query string of a room's page, so that reloading the page rejoins the room as the same node or
 * spectator.
 */
export function formatRoomQuery(
  address: Exclude<PageRoute, { page: 'home' } | { page: 'host' }>,
  fullMesh?: number,
): string {
  const params = new URLSearchParams({ room: address.room });
  if (address.page === 'join') params.set('name', address.name);
  else params.set('watch', '1');
  if (address.key !== null) params.set('key', address.key);
  if (fullMesh !== undefined) params.set('mesh', String(fullMesh));
  return `?${params}`;
}

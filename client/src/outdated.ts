const timeoutMs = 3_000;

/**
 * Reloads the page if the server now has a different build, in which case the promise never resolves. An
 * outdated page cannot load its remaining chunks, because their names contain a content hash. Resolves if the
 * page is current or the server does not respond.
 */
export async function reloadIfOutdated(): Promise<void> {
  const entry = document.querySelector('script[type="module"][src]')?.getAttribute('src');
  if (entry == null) return;
  try {
    const response = await fetch(location.pathname, {
      cache: 'no-store',
      signal: AbortSignal.timeout(timeoutMs),
    });
    if (!response.ok || (await response.text()).includes(entry)) return;
  } catch (cause) {
    console.warn('Could not check for a newer version of this page:', cause);
    return;
  }
  location.reload();
  await new Promise(() => undefined);
}

const timeoutMs = 3_000;

/**
 * Reloads the page if the server has a newer or different build, because an outdated page cannot load its
 * remaining scripts. The promise resolves only if no reload is needed or the server does not respond.
 */
export async function reloadIfOutdated(): Promise<void> {
  const entry = document.querySelector('script[type="module"][src]:not([async])')?.getAttribute('src');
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

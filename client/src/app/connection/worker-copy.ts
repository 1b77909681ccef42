/** Matches a relative reference from one built chunk to another. */
const chunkReference = /\.\/[\w.-]+-[\w-]{8}\.js/g;

/**
 * Copies a built script and all its imports into memory, so that it can be loaded while the server is
 * offline. Resolves to the copy's blob URL. The HTTP cache is not enough: it can evict entries, and it is
 * disabled for manually accepted certificates.
 */
export function copyScriptToBlobUrl(
  url: string,
  copies = new Map<string, Promise<string>>(),
): Promise<string> {
  const copy = copies.get(url) ?? copyWithImports(url, copies);
  copies.set(url, copy);
  return copy;
}

async function copyWithImports(url: string, copies: Map<string, Promise<string>>): Promise<string> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url} responded with status ${response.status}`);
  const text = await response.text();
  const copyImport = async (name: string) =>
    [name, await copyScriptToBlobUrl(new URL(name, url).href, copies)] as const;
  const imports = new Map(await Promise.all((text.match(chunkReference) ?? []).map(copyImport)));
  const linked = text.replace(chunkReference, (name) => imports.get(name) ?? name);
  return URL.createObjectURL(new Blob([linked], { type: 'text/javascript' }));
}

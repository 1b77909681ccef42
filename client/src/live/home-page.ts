import type { HomeTexts } from '../views/index.js';
import { homeHash, keepHome } from './alone-address.js';
import { findServer } from './server/find-server.js';

/** Where the page keeps what was taken home. */
const placeId = 'taken-home';
/** What an address says beside the page that it asks for. */
const beside: ReadonlySet<string> = new Set(['name', 'tries', 'v']);
/** Longer addresses don't open everywhere. */
const linkLengthMax = 1_000_000;
/** The solo lab as one file; a page that was opened from a disk is that file, and can load nothing. */
const wholePage = import.meta.env.MODE === 'file' ? document.documentElement.outerHTML : null;

/** The solo lab as one file, and the address of its public copy. */
type BlankPage = { readonly html: string; readonly home: string | null };

/** Once it is here it stays: its server may leave before the last file is made. */
let fetched: BlankPage | null = null;

/** Rejects where the page can't be had. */
export async function blankPage(texts: HomeTexts, folder = clientFolder()): Promise<BlankPage> {
  if (fetched !== null) return fetched;
  const [html, home] = await Promise.all([wholePage ?? fetchPage(folder, texts), publicHome(folder)]);
  fetched = { html, home };
  return fetched;
}

/** A page that goes on with what was taken home, and where it can be opened by a link. */
export function pageWith(
  { html, home }: BlankPage,
  saved: Uint8Array,
  texts: HomeTexts,
): { readonly page: string; readonly link: string | null } {
  const data = toBase64(saved);
  const link = home === null || data.length > linkLengthMax ? null : `${home}${homeHash(data)}`;
  const page = new DOMParser().parseFromString(html, 'text/html');
  page.getElementById(placeId)?.remove();
  const place = page.createElement('script');
  Object.assign(place, { id: placeId, type: 'text/plain', textContent: data });
  page.body.append(place);
  if (link !== null) page.getElementById('no-scripts')?.append(linkTo(page, link, texts));
  return { page: `<!doctype html>${page.documentElement.outerHTML}`, link };
}

/** For a preview that runs no scripts. */
function linkTo(page: Document, link: string, { noScriptsLink }: HomeTexts): HTMLAnchorElement {
  const open = page.createElement('a');
  return Object.assign(open, { href: link, textContent: `${noScriptsLink} ${new URL(link).host}` });
}

/** What this page was saved with, or its address holds; null where it is asked for something else, or has nothing. */
export function broughtHome(): Uint8Array | null {
  const isElsewhere = [...new URLSearchParams(location.search).keys()].some((key) => !beside.has(key));
  if (isElsewhere) return null;
  const data = keepHome(location.hash) ?? document.getElementById(placeId)?.textContent;
  return data === undefined ? null : Uint8Array.from(atob(data), (letter) => letter.charCodeAt(0));
}

/** The folder of the built client, wherever that stands. */
function clientFolder(): URL {
  return new URL(location.pathname.replace(/(?:alone\/)?[^/]*$/, ''), location.href);
}

async function fetchPage(folder: URL, texts: HomeTexts): Promise<string> {
  const response = await fetch(new URL('file/alone/index.html', folder)).catch(() => null);
  if (response?.ok !== true) throw new Error(texts.gone);
  return response.text();
}

/** The public copy of the solo lab that the server was told of. */
async function publicHome(folder: URL): Promise<string | null> {
  if (wholePage !== null) return null;
  try {
    return (await findServer(folder)).config?.home ?? null;
  } catch (cause) {
    console.warn('No server has told of a public page:', cause);
    return null;
  }
}

const pieceBytes = 8 * 1024;

function toBase64(bytes: Uint8Array): string {
  let letters = '';
  for (let at = 0; at < bytes.length; at += pieceBytes)
    letters += String.fromCharCode(...bytes.subarray(at, at + pieceBytes));
  return btoa(letters);
}

import MiniSearch from 'minisearch';

/** One section of a page. `url` is relative to the root of the documentation, and `title` is the page's. */
type SearchEntry = Readonly<Record<'url' | 'language' | 'title' | 'heading' | 'text', string>>;

/** Returns links to the sections that best match a query. */
export type Search = (query: string) => HTMLAnchorElement[];

const maxResults = 12;
const excerptLength = 160;

/** Downloads the text of the documentation and indexes it. Queries never leave the browser. */
export async function loadSearch(root: URL): Promise<Search> {
  const entries: { default: SearchEntry[] } = await import(/* @vite-ignore */ `${root}search-entries.js`);
  const index = new MiniSearch<SearchEntry>({
    idField: 'url',
    fields: ['title', 'heading', 'text'],
    storeFields: ['language', 'title', 'heading', 'text'],
    tokenize: (text) => text.split(/[^\p{L}\p{N}]+/u),
    searchOptions: {
      // Prefix matching also finds a Korean word that is followed by a particle.
      prefix: true,
      fuzzy: (term) => (term.length > 5 ? 1 : false),
      combineWith: 'AND',
      boost: { heading: 4, title: 2 },
      boostDocument: (_url, _term, entry) => (entry?.['language'] === document.documentElement.lang ? 3 : 1),
    },
  });
  index.addAll(entries.default);
  return (query) =>
    index
      .search(query)
      .slice(0, maxResults)
      .map(({ id, terms, language, title, heading, text }) => {
        const link = createElement('a', [
          createElement('strong', [title === heading ? title : `${title} › ${heading}`]),
          createElement('span', createExcerpt(text, terms)),
        ]);
        return Object.assign(link, { href: root + id, lang: language });
      });
}

/** Returns the text around the first match, with all matches marked. Terms contain only letters and digits. */
function createExcerpt(text: string, terms: readonly string[]): (string | Node)[] {
  const longestFirst = [...terms].sort((a, b) => b.length - a.length);
  const pattern = new RegExp(`(?<!\\p{L})(${longestFirst.join('|')})`, 'iu');
  const start = text.lastIndexOf(' ', text.search(pattern) - excerptLength / 4) + 1;
  const end = start + excerptLength;
  const excerpt = `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`;
  return excerpt.split(pattern).map((part, i) => (i % 2 === 1 ? createElement('mark', [part]) : part));
}

function createElement<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  children: readonly (string | Node)[],
) {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

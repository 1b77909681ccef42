// VitePress searches each language separately, but every sidebar also lists the pages that have no translation.
import { translations } from './languages.mjs';

/**
 * The parts of a serialised MiniSearch index that depend on its documents. Documents and fields have numeric ids, and
 * `index` gives each term's frequency by field and document.
 * @typedef {object} SearchIndex
 * @property {number} documentCount
 * @property {number} nextId
 * @property {Record<string, string>} documentIds the URL of each section
 * @property {Record<string, number[]>} fieldLength
 * @property {Record<string, unknown>} storedFields
 * @property {[string, Record<string, Record<string, number>>][]} index
 */

const moduleId = '/@localSearchIndex';

/**
 * Adds the untranslated English pages to the search index of each other language.
 * @type {import('vite').Plugin}
 */
export const extendTranslatedSearch = {
  name: 'extend-translated-search',
  async transform(code, id) {
    const language = Object.keys(translations).find((each) => id === moduleId + each);
    if (language === undefined) return null;
    const english = await this.load({ id: `${moduleId}root` });
    const merged = addUntranslatedPages(parseModule(code), parseModule(english.code ?? ''), language);
    return { code: `export default ${JSON.stringify(JSON.stringify(merged))}`, map: null };
  },
};

/** @type {(code: string) => SearchIndex} */
const parseModule = (code) => JSON.parse(JSON.parse(code.replace(/^export default |;\s*$/g, '')));

/**
 * @param {SearchIndex} local
 * @param {SearchIndex} english
 * @param {string} language
 * @returns {SearchIndex}
 */
function addUntranslatedPages(local, english, language) {
  /** @param {string} url */
  const getPage = (url) => url.replace(new RegExp(`^/${language}(?=/)|#.*`, 'g'), '');
  const translated = new Set(Object.values(local.documentIds).map(getPage));
  /**
   * Adds the entries of untranslated English documents to a table of the other language, under unused ids.
   * @type {<Value>(own: Record<string, Value> | undefined, added: Record<string, Value>) => Record<string, Value>}
   */
  const merge = (own, added) => ({
    ...own,
    ...Object.fromEntries(
      Object.entries(added)
        .filter(([id]) => !translated.has(getPage(english.documentIds[id] ?? '')))
        .map(([id, value]) => [local.nextId + Number(id), value]),
    ),
  });
  const terms = new Map(local.index);
  for (const [term, byField] of english.index) {
    const fields = { ...terms.get(term) };
    for (const [field, frequencies] of Object.entries(byField))
      fields[field] = merge(fields[field], frequencies);
    terms.set(term, fields);
  }
  const documentIds = merge(local.documentIds, english.documentIds);
  return {
    ...local,
    documentCount: Object.keys(documentIds).length,
    nextId: local.nextId + english.nextId,
    documentIds,
    fieldLength: merge(local.fieldLength, english.fieldLength),
    storedFields: merge(local.storedFields, english.storedFields),
    index: [...terms],
  };
}

// VitePress searches each language separately, but the Korean sidebar also lists the pages that have no translation.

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
 * Adds the untranslated English pages to the Korean search index.
 * @type {import('vite').Plugin}
 */
export const extendKoreanSearch = {
  name: 'extend-korean-search',
  async transform(code, id) {
    if (id !== `${moduleId}ko`) return null;
    const english = await this.load({ id: `${moduleId}root` });
    const merged = addUntranslatedPages(parseModule(code), parseModule(english.code ?? ''));
    return { code: `export default ${JSON.stringify(JSON.stringify(merged))}`, map: null };
  },
};

/** @type {(code: string) => SearchIndex} */
const parseModule = (code) => JSON.parse(JSON.parse(code.replace(/^export default |;\s*$/g, '')));

/**
 * @param {SearchIndex} korean
 * @param {SearchIndex} english
 * @returns {SearchIndex}
 */
function addUntranslatedPages(korean, english) {
  /** @param {string} url */
  const getPage = (url) => url.replace(/^\/ko(?=\/)|#.*/g, '');
  const translated = new Set(Object.values(korean.documentIds).map(getPage));
  /**
   * Adds the entries of untranslated English documents to a Korean table, under unused ids.
   * @type {<Value>(own: Record<string, Value> | undefined, added: Record<string, Value>) => Record<string, Value>}
   */
  const merge = (own, added) => ({
    ...own,
    ...Object.fromEntries(
      Object.entries(added)
        .filter(([id]) => !translated.has(getPage(english.documentIds[id] ?? '')))
        .map(([id, value]) => [korean.nextId + Number(id), value]),
    ),
  });
  const terms = new Map(korean.index);
  for (const [term, byField] of english.index) {
    const fields = { ...terms.get(term) };
    for (const [field, frequencies] of Object.entries(byField))
      fields[field] = merge(fields[field], frequencies);
    terms.set(term, fields);
  }
  const documentIds = merge(korean.documentIds, english.documentIds);
  return {
    ...korean,
    documentCount: Object.keys(documentIds).length,
    nextId: korean.nextId + english.nextId,
    documentIds,
    fieldLength: merge(korean.fieldLength, english.fieldLength),
    storedFields: merge(korean.storedFields, english.storedFields),
    index: [...terms],
  };
}

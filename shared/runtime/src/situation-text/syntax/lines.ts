import { situationLimits } from '../../situation/index.js';
import { collectProblem, refuse, type SituationProblem } from '../problems.js';
import { createNodeDraft, type Draft, type FieldName, isFieldName, type NodeDraft } from './draft.js';
import { nodeKeywords, protocolNames, settingKeywords } from './keywords.js';
import { readNodeLine, splitAtNames, splitQualifiedField } from './node-lines.js';
import { readDescription } from './nodes.js';
import { mayBeHeading, ProseReader } from './prose.js';
import { hasNumberedQs, readQuorumLine } from './quorum-lines.js';
import { checkAlignment, type Header, hasIndexes, hasOnlyIndexes, readHeader, readRow } from './tables.js';
import {
  Cursor,
  dropSeparators,
  isInteger,
  isMark,
  joinTokens,
  separators,
  type Token,
  tokenize,
  trimSeparators,
} from './tokens.js';
import { TransposedTable } from './transposed.js';
import { cleanProse, isDecoration, stripBullet } from './typography.js';

export const lineBreak = /\r\n|[\n\r\u2028\u2029]/;
/** A pasted page of prose would otherwise have a problem on every line. */
const maxProblems = 10;
const shareableFields: readonly FieldName[] = ['term', 'promised', 'acceptedEpoch', 'currentEpoch'];

/** A line that starts with a field, such as `term: 3`. */
type FieldLine = {
  readonly tokens: readonly Token[];
  readonly line: number;
  /** The last node above the line. */
  readonly node: NodeDraft | undefined;
  readonly isIndented: boolean;
};

/** Reads each line of a text, and adds the mistakes in them to `problems`. */
export function readDraft(text: string, problems: SituationProblem[]): Draft {
  const reader = new LineReader(!hasNumberedQs(text));
  for (const [i, source] of text.split(lineBreak).entries()) {
    if (problems.length >= maxProblems || problems.at(-1)?.kind === 'tooManyNodes') break;
    collectProblem(problems, () => reader.read(source, i + 1));
  }
  if (problems.length === 0) collectProblem(problems, () => reader.finish());
  return reader.draft;
}

class LineReader {
  readonly draft: Draft = {
    nodes: [],
    settings: new Map(),
    sharedFields: new Map(),
    quorums: [],
    question: null,
    choices: [],
  };
  private readonly prose = new ProseReader(this.draft);
  private header: Header | null = null;
  /** The last row of indexes as it was typed, and the index at which the logs are shown to start. */
  private indexRow: { readonly source: string; readonly firstIndex: number } | null = null;
  private transposed: TransposedTable | null = null;
  private nodeIndent = 0;
  private readonly fieldLines: FieldLine[] = [];
  private readonly bareLines: { readonly line: number; readonly text: string }[] = [];

  constructor(private readonly allowsShortQuorumLabels: boolean) {}

  read(source: string, line: number): void {
    const plain = cleanProse(source).trim();
    if (isDecoration(plain)) return;
    const text = stripBullet(plain);
    const quorums = readQuorumLine(text, line, this.allowsShortQuorumLabels);
    if (quorums !== null) return void this.draft.quorums.push(...quorums);
    if (this.prose.read(text, line)) return;
    // A trailing tab still separates a name from its empty log.
    const row = tokenize(source.includes('\t') ? `${text}\t` : text, line);
    const tokens = row.slice(row.findIndex((token) => !isMark(token, separators)));
    if (dropSeparators(row).length === 0 || this.transposed?.readRow(row, line)) return;
    // A title that names the protocol is that setting.
    if (this.draft.nodes.length === 0 && !this.draft.settings.has('protocol') && protocolNames.find(text))
      return void this.draft.settings.set('protocol', { line, tokens });
    if (this.readHeader(row, source, line)) return;
    if (this.indexRow !== null) checkAlignment(this.indexRow.source, source, line);
    const indent = source.length - source.trimStart().length;
    const isIndented = this.draft.nodes.length > 0 && indent > this.nodeIndent;
    if (this.readQualifiedField(tokens, line)) return;
    if (startsWithField(new Cursor(tokens, line), isIndented)) {
      this.fieldLines.push({ tokens, line, node: this.draft.nodes.at(-1), isIndented });
    } else if (!this.readSetting(new Cursor(tokens, line)) && !this.beginTransposedTable(row, line)) {
      this.readNodes(row, tokens, line);
      this.nodeIndent = indent;
    }
  }

  /** Applies the lines whose meaning depends on the rest of the text. */
  finish(): void {
    const { nodes, sharedFields } = this.draft;
    this.transposed?.finish();
    for (const node of nodes) node.firstIndex = this.indexRow?.firstIndex ?? 1;
    const [bare, ...others] = this.bareLines;
    // Above lines that all have a colon, a single one without it is a title.
    if (bare !== undefined && others.length === 0 && nodes.length > 2 && bare.line === nodes[0]?.line)
      refuse(bare.line, { kind: 'notANode', text: bare.text });
    const isSingle =
      this.fieldLines.filter(({ node, isIndented }) => node !== undefined && !isIndented).length === 1;
    const everyNode: NodeDraft = { ...createNodeDraft('*', 1), fields: sharedFields };
    for (const { tokens, line, node, isIndented } of this.fieldLines) {
      const cursor = new Cursor(tokens, line);
      const isTerm = nodeKeywords.match(cursor)?.meaning === 'term';
      // Under a row of indexes, "Term: 1 1 2" has the term of each entry.
      const isLog =
        isTerm &&
        tokens.length > 2 &&
        tokens.slice(1).every((token) => token.kind === 'mark' || isInteger(token)) &&
        tokens.filter(isInteger).length > 1;
      if (isLog) cursor.take();
      const isShared = node === undefined || (isTerm && !isLog && isSingle && !isIndented);
      readDescription(cursor, isShared ? everyNode : node);
    }
    const names = nodes.map(({ name }) => name);
    for (const { name, line, fields, isCrashed, byzantine } of nodes)
      if (fields.size === 0 && !isCrashed && byzantine === null && mayBeHeading(name, names))
        refuse(line, { kind: 'ambiguousHeading', text: name });
    for (const [name, { line }] of sharedFields)
      if (!shareableFields.includes(name)) refuse(line, { kind: 'missingName' });
  }

  private readHeader(row: readonly Token[], source: string, line: number): boolean {
    const mayBeUnlabelled =
      this.draft.nodes.length === 0 && (this.header === null || !hasIndexes(this.header));
    const header = readHeader(row, line, mayBeUnlabelled);
    if (header !== null && hasIndexes(header)) {
      const { firstIndex } = header;
      if (firstIndex === 0 || firstIndex !== (this.indexRow?.firstIndex ?? firstIndex))
        refuse(line, { kind: 'firstIndex', index: firstIndex });
      this.indexRow = { source, firstIndex };
    }
    const [above] = this.draft.nodes;
    // A spreadsheet's title, with its empty cells, has been taken for a node with an empty log.
    const title = this.header === null && header !== null && !hasOnlyIndexes(header) ? above : undefined;
    // A row of indexes under other headings only numbers the cells of their log.
    if (header !== null && (this.header === null || !hasOnlyIndexes(header))) this.header = header;
    if (title !== undefined) refuse(title.line, { kind: 'notANode', text: title.name });
    return header !== null;
  }

  private beginTransposedTable(row: readonly Token[], line: number): boolean {
    if (this.draft.nodes.length > 0 || this.header !== null) return false;
    this.transposed = TransposedTable.begin(row, line);
    for (const node of this.transposed?.nodes ?? []) this.addNode(node);
    return this.transposed !== null;
  }

  private readQualifiedField(tokens: readonly Token[], line: number): boolean {
    const field = splitQualifiedField(tokens);
    if (field === null) return false;
    const node =
      this.draft.nodes.find(({ name }) => name === field.name) ??
      this.addNode(createNodeDraft(field.name, line));
    readDescription(new Cursor(field.description, line), node);
    return true;
  }

  private readSetting(cursor: Cursor): boolean {
    const { line } = cursor;
    const { settings } = this.draft;
    const { meaning, length = 0 } = settingKeywords.match(cursor) ?? {};
    const needsColon = meaning !== 'protocol' && meaning !== 'partition';
    if (meaning === undefined || (needsColon && !isMark(cursor.peek(length), `:=${separators}`)))
      return false;
    const text = joinTokens(cursor.take(length));
    if (settings.has(meaning)) refuse(line, { kind: 'repeated', text });
    cursor.skipMarks(':=');
    const tokens = trimSeparators(cursor.takeRest());
    // A spreadsheet has put the keyword and the text in two cells.
    if (meaning === 'question' || meaning === 'choices')
      return this.prose.read(`${meaning}: ${joinTokens(tokens)}`, line);
    // "Servers:" may only introduce the lines below it.
    if (tokens.length > 0) settings.set(meaning, { line, tokens });
    return true;
  }

  private readNodes(row: readonly Token[], tokens: readonly Token[], line: number): void {
    const inTable = this.header === null ? null : readRow(this.header, row, line);
    if (inTable !== null) this.addNode(inTable);
    else
      for (const part of splitAtNames(tokens)) {
        const { node, isBare } = readNodeLine(part, line);
        if (isBare) this.bareLines.push({ line, text: joinTokens(part) });
        this.addNode(node);
      }
  }

  private addNode(node: NodeDraft): NodeDraft {
    const { nodes } = this.draft;
    const { name, line } = node;
    const other = nodes.find((each) => each.name === name);
    if (other !== undefined) refuse(line, { kind: 'duplicateName', name, otherLine: other.line });
    if (nodes.length === situationLimits.nodes)
      refuse(line, { kind: 'tooManyNodes', max: situationLimits.nodes });
    nodes.push(node);
    return node;
  }
}

/** Returns whether a line continues the description of a node, and does not start with a name. */
function startsWithField(cursor: Cursor, isIndented: boolean): boolean {
  const match = nodeKeywords.match(cursor);
  if (match === undefined) return false;
  const { meaning, length } = match;
  if (isFieldName(meaning) || meaning === 'volatile' || meaning === 'certificate' || meaning === 'status')
    return true;
  const hasColon = isMark(cursor.peek(length), ':=');
  const next = cursor.peek(hasColon ? length + 1 : length);
  // "leader: S1" gives a node a role, whereas "Leader: 1 1 2" is a node with that name.
  const namesNode =
    hasColon &&
    next !== undefined &&
    next.kind !== 'group' &&
    !/^t?\d/i.test(next.text) &&
    nodeKeywords.find(next.text) === undefined;
  if (meaning === 'leader' && namesNode) refuse(cursor.line, { kind: 'leader' });
  return isIndented && (next === undefined || /^(?:yes|no|true|false)$/i.test(next.text));
}

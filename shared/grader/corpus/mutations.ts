import { type ESTree, parseSync, Visitor } from 'vite';

/** One small change to a program. It need not make the program wrong. */
export type Mutation = {
  readonly line: number;
  readonly column: number;
  /** Describes the change, as in "`a < b` → `a <= b`". */
  readonly change: string;
  readonly source: string;
};

type Span = { readonly start: number; readonly end: number };

const operatorSlips: Readonly<Record<string, readonly string[]>> = {
  '<': ['<=', '!=='],
  '<=': ['<', '==='],
  '>': ['>=', '!=='],
  '>=': ['>', '==='],
  '===': ['>=', '<='],
  '!==': ['<', '>'],
  '&&': ['||'],
  '||': ['&&'],
  '??': ['||'],
};

const methodSlips = new Map([
  ['floor', 'ceil'],
  ['ceil', 'floor'],
  ['some', 'every'],
  ['every', 'some'],
]);

/** Lists the mutations of a JavaScript or TypeScript program. They imitate slips and forgotten conditions. */
export function listMutations(source: string): Mutation[] {
  const { program, errors } = parseSync('program.ts', source);
  if (errors[0] !== undefined) throw new SyntaxError(errors[0].message);
  const read = ({ start, end }: Span) => source.slice(start, end);
  const mutations = new Map<string, Mutation>();
  // The end of the latest type or function that grading does not run.
  let ungradedEnd = 0;
  const replace = (span: Span, ...replacements: readonly string[]): void => {
    if (span.start < ungradedEnd) return;
    const before = source.slice(0, span.start);
    const position = { line: before.split('\n').length, column: span.start - before.lastIndexOf('\n') };
    for (const text of replacements) {
      const mutated = before + text + source.slice(span.end);
      mutations.set(mutated, {
        ...position,
        change: `${quote(read(span))} → ${quote(text)}`,
        source: mutated,
      });
    }
  };
  const swapOperator = (node: Span & { left: Span; operator: string; right: Span }): void => {
    for (const slip of operatorSlips[node.operator] ?? [])
      replace(node, `${read(node.left)} ${slip} ${read(node.right)}`);
  };
  new Visitor({
    Property(node) {
      if (['display', 'invariants'].includes(read(node.key))) ungradedEnd = node.end;
    },
    TSLiteralType(node) {
      ungradedEnd = Math.max(ungradedEnd, node.end);
    },
    BinaryExpression(node) {
      if (!isTag(node.right)) swapOperator(node);
      if (node.operator === '+' || node.operator === '-') replace(node, read(node.left));
    },
    LogicalExpression(node) {
      swapOperator(node);
      replace(node, read(node.left), read(node.right));
    },
    IfStatement: ({ test }) => replace(test, 'true', 'false'),
    ConditionalExpression: ({ test }) => replace(test, 'true', 'false'),
    ExpressionStatement: (node) => replace(node, ';'),
    BreakStatement: (node) => replace(node, ';'),
    ReturnStatement(node) {
      if (node.argument === null) replace(node, ';');
    },
    Literal(node) {
      if (typeof node.value === 'boolean') replace(node, String(!node.value));
      if (node.value === 0 || node.value === 1 || node.value === 2) replace(node, String(node.value + 1));
    },
    CallExpression(node) {
      if (node.callee.type !== 'MemberExpression') return;
      const method = read(node.callee.property);
      const slip = methodSlips.get(method);
      if (slip !== undefined) replace(node.callee.property, slip);
      if (method === 'min' || method === 'max')
        replace(node, ...node.arguments.map((each) => `(${read(each)})`));
      if (method === 'sort' || method === 'toSorted') replace(node, `${read(node.callee)}()`);
      if (method === 'filter' || method === 'slice') replace(node, read(node.callee.object));
    },
  }).visit(program);
  mutations.delete(source);
  return [...mutations.values()].filter(
    (mutation) => parseSync('program.ts', mutation.source).errors.length === 0,
  );
}

/** Returns true for a constant that nobody would compare by order, such as a message type or null. */
function isTag(node: ESTree.Expression): boolean {
  if (node.type === 'Identifier') return node.name === 'undefined';
  return node.type === 'Literal' && typeof node.value !== 'number';
}

function quote(code: string): string {
  return `\`${code.replaceAll(/\s+/g, ' ')}\``;
}

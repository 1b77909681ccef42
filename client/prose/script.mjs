import { parseSync } from 'vite';

/** @typedef {import('vite').ESTree.Node | null | undefined} Node */
/** @typedef {{ readonly name: string, readonly facts: readonly string[], readonly answer: unknown }} ScriptStep */
/** @typedef {ReturnType<typeof readLabScript>} LabScript */

/**
 * Returns the steps that a lesson's script declares, without running it.
 * @param {string} source
 * @returns {ScriptStep[]}
 */
export function readScript(source) {
  const { readObject, findArguments } = parseScript(source);
  const definition = readObject(findArguments('defineLesson')[0]);
  const facts = readObject(definition.get('facts'));
  return [...readObject(definition.get('steps'))].map(([name, step]) => ({
    name,
    facts: [...readObject(facts.get(name)).keys()],
    answer: getLiteral(readObject(step).get('answer')),
  }));
}

/**
 * Returns the rounds and the tasks' texts that a lab declares, without running it.
 * @param {string} source the lab's modules, each after those that it imports
 */
export function readLabScript(source) {
  const { values, resolve, readObject, findArguments } = parseScript(source);
  /** @type {(type: Node) => string[]} */
  const listPlaceholders = (type) => {
    if (type?.type === 'TSLiteralType') return [String(getLiteral(type.literal))];
    if (type?.type === 'TSTypeLiteral') return type.members.flatMap(listPlaceholders);
    if (type?.type === 'TSTypeReference')
      return (type.typeArguments?.params ?? [resolve(type.typeName)]).flatMap(listPlaceholders);
    if (type?.type !== 'TSPropertySignature')
      return type && 'types' in type ? type.types.flatMap(listPlaceholders) : [];
    const name = getName(type.key);
    // The operator is the `readonly` of a list.
    const isList = type.typeAnnotation?.typeAnnotation.type === 'TSTypeOperator';
    return isList ? [name, `${name}-and`, `${name}-count`] : [name];
  };
  /** @type {(node: Node, path: string[]) => { name: string, facts: string[] }[]} */
  const listTexts = (node, path) =>
    node?.type === 'ArrayExpression'
      ? [{ name: path.join('.'), facts: node.elements.map(getLiteral).map(String) }]
      : [...readObject(node)].flatMap(([key, each]) => listTexts(each, [...path, key]));
  const list = values.map((value) => readObject(value).get('rounds')).findLast(Boolean);
  const rounds = (list?.type === 'ArrayExpression' ? list.elements : []).map(resolve).map((call) => {
    const round = readObject(getArguments(call)[0]);
    return {
      name: String(getLiteral(getArguments(round.get('text'))[1])),
      facts: listPlaceholders(call?.type === 'CallExpression' ? call.typeArguments?.params[0] : undefined),
      answer: getLiteral(round.get('answer')),
      goals: [...readObject(round.get('goals'))]
        .filter(([, goal]) => !readObject(goal).has('byHand'))
        .map(([name, goal]) => ({ name, answer: getLiteral(readObject(goal).get('answer')) })),
      verdicts: [...readObject(round.get('verdicts')).keys()],
      /** @param {string} name */
      mentions: (name) => new RegExp(`['"]${name}['"]`).test(source),
    };
  });
  return { rounds, tasks: listTexts(findArguments('defineTaskText')[1], []) };
}

/** @param {string} source */
function parseScript(source) {
  const declarations = parseSync('script.ts', source).program.body.flatMap(listDeclarations);
  const values = declarations.map(({ value }) => value);
  /**
   * Returns what a top-level name stands for. If several modules declare it, the latest before its use applies.
   * @type {(node: Node) => Node}
   */
  const resolve = (node) => {
    if (node?.type !== 'Identifier') return node;
    const matches = declarations.filter(({ id }) => getName(id) === node.name);
    return (matches.findLast(({ id }) => id && id.start < node.start) ?? matches[0])?.value;
  };
  /**
   * Returns the properties of an object literal, also if a constant holds it or a function returns it.
   * @type {(node: Node) => Map<string, Node>}
   */
  const readObject = (node) => {
    const object = resolve(node?.type === 'CallExpression' ? node.callee : node);
    return new Map(
      (object?.type === 'ObjectExpression' ? object.properties : []).flatMap((each) =>
        each.type === 'Property' ? [[getName(each.key), each.value]] : [...readObject(each.argument)],
      ),
    );
  };
  /** @param {string} callee */
  const findArguments = (callee) =>
    getArguments(values.find((node) => node?.type === 'CallExpression' && getName(node.callee) === callee));
  return { values, resolve, readObject, findArguments };
}

/**
 * Returns the constants, the type or the function that a statement declares. A function's value is what it returns.
 * @param {Node} node
 * @returns {{ id: Node, value: Node }[]}
 */
function listDeclarations(node) {
  if (node?.type === 'ExportNamedDeclaration') return listDeclarations(node.declaration);
  if (node?.type === 'VariableDeclaration')
    return node.declarations.map(({ id, init }) => ({ id, value: init }));
  if (node?.type === 'TSTypeAliasDeclaration') return [{ id: node.id, value: node.typeAnnotation }];
  if (node?.type !== 'FunctionDeclaration') return [];
  return [{ id: node.id, value: node.body?.body.find((each) => each.type === 'ReturnStatement')?.argument }];
}

/** @param {Node} node */
function getName(node) {
  return node?.type === 'Identifier' ? node.name : '';
}

/** @param {Node} node */
function getLiteral(node) {
  return node?.type === 'Literal' ? node.value : undefined;
}

/** @param {Node} node */
function getArguments(node) {
  return node?.type === 'CallExpression' ? node.arguments : [];
}

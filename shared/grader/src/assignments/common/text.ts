export const broadcast = {
  validity: (origin: string, id: string, node: string) => ({
    title: 'Validity violated',
    explanation: `${origin} received the request to broadcast ${id} and is still running, but ${node} never delivered it.`,
  }),
  agreement: (source: string, id: string, node: string) => ({
    title: 'Agreement violated',
    explanation: `${source} delivered ${id}, but ${node} never did.`,
  }),
  ignored: (node: string) =>
    `${node} did receive it. Call \`node.output\` for every new id, even if the value is not new or the broadcast is the node’s own.`,
  conflict: (id: string, first: string, firstValue: string, second: string, secondValue: string) => ({
    title: 'Conflicting values',
    explanation: `The broadcast ${id} has the value ${firstValue} at ${first}, but ${secondValue} at ${second}.`,
  }),
  created: (node: string, type: string, id: string, value: string) => ({
    title: 'Integrity violated',
    explanation: `${node}’s \`${type}\` has the id ${id} and the value ${value}, but ${node} never received that broadcast. Pass on the request’s \`id\` and \`value\` unchanged.`,
  }),
  duplicate: (node: string, id: string) => ({
    title: 'Duplicate delivery',
    explanation: `${node} delivered ${id} twice. Record each delivery, including those of the node’s own broadcasts, and check the record first.`,
  }),
  duplicateAfterRestart: (node: string, id: string) => ({
    title: 'Duplicate delivery',
    explanation: `${node} delivered ${id}, restarted, and delivered it again. Keep the delivered ids in \`node.durable\`, and look for the id itself, because a value may be empty.`,
  }),
};

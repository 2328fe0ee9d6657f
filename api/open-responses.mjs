// Describes responses so that a generated client accepts the enum values and outcomes of a later version.

/** @typedef {Record<string, any>} Node Any object of an OpenAPI document. */

/** @type {Node} */
const OTHER_PROBLEM = {
  type: 'object',
  description: 'Any problem, including one that a later version adds. Show `detail`, and retry if it is `retryable`.',
  required: ['type', 'title', 'status', 'detail', 'outcome', 'retryable'],
  properties: {
    type: { type: 'string' },
    title: { type: 'string' },
    status: { type: 'integer' },
    detail: { type: 'string' },
    outcome: { type: 'string' },
    retryable: { type: 'boolean' },
  },
};

/**
 * TypeScript cannot narrow a union on `outcome` while one member's is any string. This discriminator makes
 * openapi-typescript give OtherProblem a literal instead. It is an extension, so validators and other generators ignore it.
 *
 * @type {Node}
 */
const UNKNOWN_OUTCOME = {
  description: 'For type generators: `OtherProblem` stands for every outcome that is not listed. It is never sent, so handle it in a default branch.',
  oneOf: [{ $ref: '#/components/schemas/OtherProblem' }],
  discriminator: { propertyName: 'outcome' },
};

/**
 * Returns a copy in which each enum of a response is a string that lists its known values, and a problem may have any outcome.
 * `anyOf: [enum, string]` would say the same, but OpenAPI Generator does not read it as a string.
 *
 * @param {Node} exact an OpenAPI 3.1 document
 * @returns {Node}
 */
export function openResponses(exact) {
  const document = JSON.parse(JSON.stringify(exact)); // unlike structuredClone, this shares no object between two places
  const { schemas, responses } = document.components;
  const visited = new Set();

  /** @type {(schema: Node) => Node} */
  function openEnums(schema) {
    const target = schema.$ref === undefined ? schema : schemas[schema.$ref.split('/').pop()];
    if (typeof target.enum?.[0] === 'string') {
      const known = target.enum.filter(Boolean);
      const description = `${schema.description ?? target.description} Known values: ${known.join(', ')}.`;
      return { type: target.type, description, 'x-extensible-enum': known };
    }
    if (visited.has(target)) return schema;
    visited.add(target);
    for (const [name, member] of Object.entries(target.properties ?? {})) target.properties[name] = openEnums(member);
    for (const union of ['oneOf', 'anyOf']) target[union] &&= target[union].map(openEnums);
    target.items &&= openEnums(target.items);
    return schema;
  }

  const operations = Object.values(document.paths).flatMap(Object.values);
  for (const response of [responses, ...operations.map(operation => operation.responses)].flatMap(Object.values))
    for (const [type, media] of Object.entries(response.content ?? {})) {
      media.schema = openEnums(media.schema);
      if (type === 'application/problem+json')
        media.schema = { anyOf: [media.schema, { $ref: '#/components/schemas/OtherProblem' }] };
    }
  schemas.OtherProblem = OTHER_PROBLEM;
  document['x-unknown-outcome'] = UNKNOWN_OUTCOME;
  return document;
}

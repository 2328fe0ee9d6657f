// client-description EXACT OUT: writes the description that the TypeScript client's types are generated from.
//
// A program may switch over all outcomes of a route, so the types leave out what would widen a released union.
import { readFileSync, writeFileSync } from 'node:fs';
import yaml from 'yaml';
import { nameOf, operationsOf, type Document, type Operation, type Response } from './document.js';

const PROBLEM_TYPE = 'application/problem+json';

/** The 409 response of a read, without the outcomes that only `Prefer: refusal-as-problem` adds. */
function ownConflicts({ components }: Document, operation: Operation): Response {
  const shared = components.responses[nameOf(operation.responses['409'].$ref!)];
  const isOwn = (name: string) => operation['x-outcomes']!.includes(name) || !operation['x-refusals']!.includes(name);
  const oneOf = shared.content![PROBLEM_TYPE].schema.oneOf!.filter(({ $ref }) => isOwn(nameOf($ref!)));
  return { ...shared, content: { [PROBLEM_TYPE]: { schema: { oneOf } } } };
}

const [exact, out] = process.argv.slice(2);
const document: Document = yaml.parse(readFileSync(exact, 'utf8'));
for (const operation of operationsOf(document))
  if (operation.operationId === 'getOperation') operation.responses['409'] = ownConflicts(document, operation);

// It is true only during an upgrade from an incompatible release, and the client then retries by itself.
document.components.schemas['Refused'].properties!['retryable'].const = false;

writeFileSync(out, JSON.stringify(document));

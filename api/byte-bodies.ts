// Describes each response that is neither JSON nor plain text as bytes, so that a generated client returns a stream.
//
// NSwag parses a response as JSON unless it is `text/plain`, or every one of its media types has `format: binary`.
import { copyOf, operationsOf, type Document } from './document.js';

const DECODED_TYPES = ['application/json', 'application/problem+json', 'text/plain'];

/** Returns a copy of an OpenAPI 3.0 document. The schema of a line of NDJSON moves to `x-line-schema`. */
export function withByteBodies(open: Document): Document {
  const document = copyOf(open);
  for (const { content = {} } of operationsOf(document).flatMap(({ responses }) => Object.values(responses)))
    for (const [type, media] of Object.entries(content)) {
      if (DECODED_TYPES.includes(type)) continue;
      if (media.schema.type === 'string') media.schema.format = 'binary';
      else content[type] = { schema: { type: 'string', format: 'binary', 'x-line-schema': media.schema } };
    }
  return document;
}

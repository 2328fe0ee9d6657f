// Checking that a download is whole. Some proxies end a broken response as if it were complete.

const END_MARK = 'end-mark';

/** The request headers of a download. An archive is sent without a length, so the service must mark its end. */
export const headersFor = (template: string): Record<string, string> => /(\.zip|\/dump)$/.test(template) ? { Prefer: END_MARK } : {};

const MARK_BYTES = 32;
const endMark = (size: number) => `\nevidenced-end ${String(size).padStart(16, '0')}\n`;

export class IncompleteDownload extends Error {
  override readonly name = 'IncompleteDownload';

  constructor(options?: { cause: unknown }) {
    super('The download was cut short. Try again.', options);
  }
}

/**
 * The size that the response states, or null. Over HTTP/2, Chromium does not compare a body with its Content-Length,
 * and a proxy that compresses replaces that header. So it counts only for a stored file that has no Body-Length.
 */
function declaredSize(headers: Headers): number | null {
  if (headers.has('body-length')) return Number(headers.get('body-length'));
  const range = /^bytes (\d+)-(\d+)\//.exec(headers.get('content-range') ?? '');
  if (range) return Number(range[2]) - Number(range[1]) + 1;
  const isFile = headers.has('content-disposition') && !headers.has('content-encoding');
  return isFile && headers.has('content-length') ? Number(headers.get('content-length')) : null;
}

/** The body without any end mark. The stream fails instead of ending if the body is not whole. */
export function checkedBody({ headers, body }: Response): ReadableStream<Uint8Array> {
  if (body === null) throw new IncompleteDownload();
  const isMarked = headers.get('preference-applied') === END_MARK;
  let tail = new Uint8Array(), size = 0;
  return body.pipeThrough(new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, output) {
      const bytes = new Uint8Array(tail.length + chunk.length);
      bytes.set(tail);
      bytes.set(chunk, tail.length);
      const ready = Math.max(bytes.length - (isMarked ? MARK_BYTES : 0), 0);
      tail = bytes.slice(ready);
      size += ready;
      if (ready > 0) output.enqueue(bytes.subarray(0, ready));
    },
    flush() {
      const isWhole = isMarked ? new TextDecoder().decode(tail) === endMark(size) : size === (declaredSize(headers) ?? size);
      if (!isWhole) throw new IncompleteDownload();
    },
  }));
}

/** All of a checked body. Browsers replace a stream's error with their own, so this restores it. */
export async function wholeBlob(body: ReadableStream<Uint8Array>): Promise<Blob> {
  try {
    return await new Response(body).blob();
  } catch (cause) {
    throw new IncompleteDownload({ cause });
  }
}

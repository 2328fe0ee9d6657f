// Listing, reading and attaching a study's files.
import { IncompleteDownload, type Schemas } from '@evidenced/client';
import { ok, type ProjectApi } from '../../api/project-api';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';

export function useFiles(study: string) {
  return useGet('/studies/{study}/files', { study });
}

export function useCanAttach(): boolean {
  const { archived, hasRole } = useProject();
  return !archived && hasRole('reviewer', 'admin');
}

export const isPdf = (file: Schemas['FileView']): boolean => file.mediaType === 'application/pdf';

export function sizeText(bytes: number): string {
  const power = Math.min(Math.max(Math.floor(Math.log2(bytes || 1) / 10), 1), 3);
  return `${Math.ceil((10 * bytes) / 1024 ** power) / 10} ${['KiB', 'MiB', 'GiB'][power - 1]}`;
}

const PART_BYTES = 2 * 1024 * 1024;
const RETRY_MS = 10_000;

export async function sha256Of(bytes: BufferSource): Promise<string> {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** In parts, so that on a slow connection no request times out and a retry repeats little. */
export async function readFile(api: ProjectApi, file: Schemas['FileView'], signal?: AbortSignal) {
  const bytes = new Uint8Array(file.sizeBytes);
  for (let start = 0; start < bytes.length; start += PART_BYTES) {
    const range = { start, end: Math.min(start + PART_BYTES, bytes.length) };
    const part = await api.client.files.get(api.project, file.id, { range, signal, patienceMs: RETRY_MS });
    if (part.outcome === 'Unanswered' && part.cause instanceof IncompleteDownload) throw part.cause;
    bytes.set(ok(part).bytes, start);
  }
  // Browsers hash only on HTTPS and localhost. The client has checked each part's size in any case.
  if (isSecureContext && (await sha256Of(bytes)) !== file.sha256)
    throw new Error(`${file.name} is damaged. If trying again does not help, attach the file again.`);
  return bytes;
}

/** Checks the limits first, because a browser may report an early refusal as a lost connection. Gives the SHA-256. */
export async function attachFile(
  api: ProjectApi,
  study: string,
  file: File,
  kind: Schemas['FileKind'],
): Promise<string> {
  const { usedBytes, maxProjectBytes, maxFileBytes } = await api.get('/file-storage', {});
  if (file.size > maxFileBytes)
    throw new RangeError(`${file.name} has ${sizeText(file.size)}. The limit for a file is ${sizeText(maxFileBytes)}.`);
  if (usedBytes + file.size > maxProjectBytes)
    throw new RangeError(`This file would exceed the project’s limit of ${sizeText(maxProjectBytes)} for files.`);
  return ok(await api.client.files.upload(api.project, study, file, { kind })).receipt.sha256;
}

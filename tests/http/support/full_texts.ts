// Uploading and downloading a study's files.
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import type { Caller, Reply, Schemas } from './caller.js';
import type { Review } from './review.js';
import { body } from './screening.js';

export const pdf = (size = 1000) => Buffer.concat([Buffer.from('%PDF-1.7\n'), randomBytes(size - 9)]);
export const sha256 = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('hex');

export function flipBit(path: string, offset: number): void {
  const bytes = readFileSync(path);
  bytes[offset]! ^= 1;
  writeFileSync(path, bytes);
}

export const upload = (
  review: Review,
  person: Caller,
  study: string,
  bytes: Uint8Array | string,
  query = '',
  key?: string,
): Promise<Reply> =>
  person.ask('POST', `${review.path}/studies/${study}/files?${query}`, {
    text: bytes,
    headers: { 'Content-Type': 'application/octet-stream' },
    ...(key && { key }),
  });

export const filesOf = async (review: Review, study: string, person = review.admin): Promise<Schemas['FileView'][]> =>
  (await body(person.get(`${review.path}/studies/${study}/files`))).items;

export async function download(review: Review, file: string, headers: Record<string, string> = {}) {
  const response = await fetch(`${review.daemon.api}${review.path}/files/${file}`, {
    headers: { Authorization: `Bearer ${review.admin.token}`, ...headers },
  });
  return { status: response.status, headers: response.headers, bytes: Buffer.from(await response.arrayBuffer()) };
}

export async function assertHolds(review: Review, study: string, ...expected: Uint8Array[]): Promise<void> {
  const found = await Promise.all(
    (await filesOf(review, study)).map(async (file) => sha256((await download(review, file.id)).bytes)),
  );
  assert.deepEqual(found, expected.map(sha256));
}

// review.zip, fetched by evidencectl and unpacked by unzip.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { parseRecords } from './csv.js';
import { recorded } from './recording.js';
import type { Review } from './review.js';

const run = promisify(execFile);

/** Checks each file against the manifest. Tables of the review's own form are listed without their folder. */
export async function archive(review: Review, ...flags: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'archive-')),
    zip = join(folder, 'review.zip'),
    token = join(folder, 'token');
  try {
    writeFileSync(token, review.admin.token, { mode: 0o600 });
    const fetched = await recorded('evidencectl export review', async () => {
      await run(`${process.env['EVIDENCED_BIN']}/evidencectl`, [
        'export',
        'review',
        '--token-file',
        token,
        '--server',
        review.daemon.api,
        '--project',
        review.project,
        '-o',
        zip,
        ...flags,
      ]);
      return readFileSync(zip, 'base64');
    });
    writeFileSync(zip, fetched, 'base64');
    await run('unzip', ['-q', zip, '-d', folder]);
    const manifest = JSON.parse(readFileSync(join(folder, 'manifest.json'), 'utf8'));
    const tables = new Map<string, Record<string, string>[]>(),
      versioned: Record<string, string> = {};
    for (const file of manifest.files) {
      const bytes = readFileSync(join(folder, file.name)),
        rows = parseRecords(bytes.toString());
      assert.deepEqual(
        [bytes.length, rows.length, createHash('sha256').update(bytes).digest('hex')],
        [file.bytes, file.records, file.sha256],
      );
      tables.set(file.name.replace(`forms/${review.form}/`, ''), rows);
      if (file.class === 'versioned') versioned[file.name] = bytes.toString();
    }
    const cells = (name: string, ...columns: string[]) =>
      tables
        .get(name)!
        .map((row) => columns.map((column) => row[column]).join('|'))
        .sort();
    const targets = {
      'study/id': cells('studies.csv', 'study/id'),
      mergedInto: cells('studies.csv', 'study/id'),
      mainReportId: cells('studies.csv', 'study/id'),
      'reviewer/id': cells('people.csv', 'reviewer/id'),
      adjudicationId: cells('decisions.csv', 'decisionId'),
      'profile/id': manifest.profiles.map(({ id }: { id: string }) => id),
    };
    for (const [name, rows] of tables)
      for (const [column, ids] of Object.entries(targets))
        for (const row of rows)
          assert.ok(!row[column] || ids.includes(row[column]), `${column} of ${name} does not resolve`);
    return { manifest, versioned, cells };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

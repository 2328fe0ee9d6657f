// Public data sets, which are not part of the repository.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

/** A file or folder in EVIDENCED_TEST_DATA. `skip` is the test option: false if it is there, else the reason. */
export function testData(name: string): { path: string; skip: string | false } {
  const directory = process.env['EVIDENCED_TEST_DATA'],
    path = directory ? resolve(directory, name) : '';
  return { path, skip: !existsSync(path) && `EVIDENCED_TEST_DATA has no ${name}` };
}

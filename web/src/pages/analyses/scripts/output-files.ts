// The files of a run among those that were dropped. Pure.
import type { FolderFile } from '../../../components/import/folder';

export const MOST_FILES = 60;
export const MOST_FILE_BYTES = 7 * 1024 * 1024;

/** Takes `output`, or the script's whole folder. Throws before anything is uploaded if they cannot be a run. */
export function outputFiles(dropped: FolderFile[]): FolderFile[] {
  const within = dropped.filter(({ path }) => path.startsWith('output/'));
  // macOS stores accents as separate characters, and the names must be the same from any computer.
  const files = (within.length > 0 ? within : dropped)
    .map(({ file, path }) => ({ file, path: path.replace(/^output\//, '').normalize() }))
    .filter(({ file }) => !file.name.startsWith('~$'));
  if (!files.some(({ path }) => path.startsWith('read/')))
    throw new Error(
      'This folder has no copy of the data in “read”. Run the script, and drop the folder “output” that ev_save writes.',
    );
  if (files.length > MOST_FILES)
    throw new RangeError(`The folder has ${files.length} files. A run has at most ${MOST_FILES}.`);
  // A browser may report an early refusal as a lost connection.
  const large = files.find(({ file }) => file.size > MOST_FILE_BYTES);
  if (large) throw new RangeError(`${large.path} is larger than 7 MiB, the limit for a file.`);
  return files.sort((a, b) => a.path.localeCompare(b.path));
}
